import { useNavigate } from '@tanstack/react-router';
import { useEffect } from 'react';
import { screens } from './screens';

/** Time after g in which the next key selects a screen. */
const CHORD_MS = 1500;

const typing = (target: EventTarget | null) =>
  target instanceof HTMLElement &&
  (target.isContentEditable || target.matches('input:not([type=checkbox]), textarea, select'));

/** Whether a key is meant for the page, and not for a field or a dialog. */
export const isShortcut = (event: KeyboardEvent) =>
  !(event.ctrlKey || event.metaKey || event.altKey || typing(event.target) || document.querySelector('dialog[open]'));

interface ShortcutHandlers {
  palette: () => void;
  help: () => void;
}

export function useShortcuts({ palette, help }: ShortcutHandlers) {
  const navigate = useNavigate();
  useEffect(() => {
    let chordUntil = 0;
    const pressed = (event: KeyboardEvent) => {
      if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k') {
        event.preventDefault();
        palette();
        return;
      }
      if (!isShortcut(event)) {
        return;
      }
      const screen = Date.now() < chordUntil && screens.find(({ key }) => key === event.key);
      chordUntil = event.key === 'g' && !screen ? Date.now() + CHORD_MS : 0;
      if (screen) {
        void navigate({ to: screen.to });
      } else if (event.key === '/') {
        event.preventDefault();
        document.querySelector<HTMLElement>('[data-filter]')?.focus();
      } else if (event.key === 'j' && event.target === document.body) {
        // Focus the list, which handles the following keys itself.
        const list = document.querySelector<HTMLElement>('.table');
        list?.focus();
        list?.dispatchEvent(new KeyboardEvent('keydown', { key: 'j', bubbles: true }));
      } else if (event.key === '?') {
        help();
      }
    };
    addEventListener('keydown', pressed);
    return () => removeEventListener('keydown', pressed);
  }, [navigate, palette, help]);
}
