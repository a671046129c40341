import { store, useStored } from '../ui/stored';

type Theme = 'system' | 'light' | 'dark';

const KEY = 'jofka.theme';

export const theme = () => themeOf(localStorage.getItem(KEY));

export const themeOf = (text: string | null): Theme => (text === 'light' || text === 'dark' ? text : 'system');

export function setTheme(chosen: Theme) {
  showTheme(chosen);
  store(KEY, chosen);
}

/** Applies the theme. CSS alone follows the system theme. */
export function showTheme(chosen = theme()) {
  if (chosen === 'system') {
    delete document.documentElement.dataset.theme;
  } else {
    document.documentElement.dataset.theme = chosen;
  }
}

export const useTheme = (): Theme => useStored(KEY, themeOf)[0];
