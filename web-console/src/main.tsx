import './styles/tokens.css';
import './styles/base.css';
import './styles/controls.css';
import './styles/layout.css';
import './styles/table.css';
import './styles/surfaces.css';
import './styles/palette.css';
import './styles/parts.css';
import './styles/access.css';
import './styles/schemas.css';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { RouterProvider } from '@tanstack/react-router';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { isNonRetriable } from './api/client';
import { router } from './app/router';
import { showTheme } from './app/theme';

showTheme();

const queries = new QueryClient({
  defaultOptions: {
    queries: {
      // Retry once, unless the node says that a retry cannot succeed.
      retry: (failures, error) => failures < 1 && !isNonRetriable(error),
      retryDelay: 500,
      staleTime: 1_000,
    },
  },
});

/** The other screens are loaded this long after the first one. They are small, and stay available if the node stops. */
const PRELOAD_DELAY_MS = 2_000;

const unsubscribe = router.subscribe('onResolved', () => {
  unsubscribe();
  setTimeout(() => {
    performance.mark('preload');
    Object.values(router.routesById).forEach((route) => void router.loadRouteChunk(route));
  }, PRELOAD_DELAY_MS);
});

createRoot(document.getElementById('root') as HTMLElement).render(
  <StrictMode>
    <QueryClientProvider client={queries}>
      <RouterProvider router={router} />
    </QueryClientProvider>
  </StrictMode>,
);
