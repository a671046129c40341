import { IconApi, IconBook, IconMenu2, IconMoon, IconSearch, IconSun, IconSunMoon } from '@tabler/icons-react';
import { Link, Outlet, useLocation } from '@tanstack/react-router';
import { Fragment, useCallback, useEffect, useState } from 'react';
import { useLogin } from '../api/login';
import { useMissingRight } from '../api/right';
import { root } from '../api/root';
import { startFeed, WATCH } from '../live/feed';
import { ManualLink } from '../ui/ManualLink';
import { Account } from './Account';
import { CommandPalette } from './CommandPalette';
import { Connection } from './Connection';
import { ConnectionBanner } from './ConnectionBanner';
import { LoginDialog } from './LoginDialog';
import { mainScreens, screens } from './screens';
import { useShortcuts } from './shortcuts';
import { ShortcutsHelp } from './ShortcutsHelp';
import { setTheme, useTheme } from './theme';
import { partsOf, titleOf } from './titles';

export function Shell() {
  const [open, setOpen] = useState<'palette' | 'help'>();
  const palette = useCallback(() => setOpen('palette'), []);
  const help = useCallback(() => setOpen('help'), []);
  const close = useCallback(() => setOpen(undefined), []);
  useShortcuts({ palette, help });
  const mayWatch = useMissingRight(WATCH) === undefined;
  useEffect(() => (mayWatch ? startFeed() : undefined), [mayWatch]);
  const login = useLogin();
  const path = useLocation({ select: ({ pathname }) => pathname });
  useEffect(() => {
    document.title = titleOf(path);
  }, [path]);
  const { manual } = screens.find(({ to }) => to === `/${partsOf(path)[0]}`) ?? screens[0];
  return (
    <div className="shell">
      <header className="top">
        <Link to="/live" className="brand" aria-label="Jofka, home page">
          <img src={`${root}/console/favicon.svg`} width="24" height="24" alt="" />
          <span>Jofka</span>
        </Link>
        <button type="button" className="button seek" onClick={palette}>
          <IconSearch size={16} aria-hidden />
          Search
          <kbd>Ctrl K</kbd>
        </button>
        <div className="push bar">
          <Connection />
          <Account />
          <ManualLink page={manual} label="Help for this screen" className="button plain icon" />
          <ThemeButton />
        </div>
      </header>
      <nav className="side" aria-label="Screens">
        {screens.map(({ to, name, section, icon: Icon }, at) => (
          <Fragment key={to}>
            {at > 0 && section !== screens[at - 1]?.section && <span className="section">{section}</span>}
            <Link to={to}>
              <Icon size={18} stroke={1.7} aria-hidden />
              {name}
            </Link>
          </Fragment>
        ))}
        <a href={`${root}/docs/`}>
          <IconBook size={18} stroke={1.7} aria-hidden />
          Manual
        </a>
        <a href={`${root}/openapi/ui`}>
          <IconApi size={18} stroke={1.7} aria-hidden />
          REST API
        </a>
      </nav>
      <main className="main" id="main">
        <ConnectionBanner />
        <Outlet />
      </main>
      <nav className="foot" aria-label="Main screens">
        {mainScreens.map(({ to, name, icon: Icon }) => (
          <Link key={to} to={to}>
            <Icon size={20} stroke={1.7} aria-hidden />
            {name}
          </Link>
        ))}
        <button type="button" onClick={palette}>
          <IconMenu2 size={20} stroke={1.7} aria-hidden />
          More
        </button>
      </nav>
      {login === 'asking' && <LoginDialog />}
      {open === 'palette' && <CommandPalette close={close} help={help} />}
      {open === 'help' && <ShortcutsHelp close={close} />}
    </div>
  );
}

const next = { system: 'light', light: 'dark', dark: 'system' } as const;
const icons = { system: IconSunMoon, light: IconSun, dark: IconMoon };

function ThemeButton() {
  const theme = useTheme();
  const Icon = icons[theme];
  const label = `Theme: ${theme}. Switch to ${next[theme]}`;
  return (
    <button
      type="button"
      className="button plain icon"
      aria-label={label}
      title={label}
      onClick={() => setTheme(next[theme])}
    >
      <Icon size={18} />
    </button>
  );
}
