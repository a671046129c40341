/// <reference types="vitest/config" />
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';

const node = process.env.JOFKA_URL ?? 'http://localhost:8080';

export default defineConfig(({ command }) => ({
  // Relative URLs, because a proxy may serve the node under a path.
  base: command === 'build' ? './' : '/console/',
  plugins: [react()],
  build: {
    outDir: 'target/console',
    emptyOutDir: true,
    target: 'es2023',
    assetsInlineLimit: 0,
    license: { fileName: 'licenses.txt' },
    // Reads only the icons that are used, of several thousand.
    rolldownOptions: { experimental: { lazyBarrel: true } },
  },
  // A node accepts changes only from its own pages, so the proxy sets the origin.
  server: {
    host: '127.0.0.1',
    proxy: Object.fromEntries(
      [
        '/api',
        '/openapi',
        '/health',
        '/problems',
        '/metrics',
        '/subjects',
        '/schemas',
        '/compatibility',
        '/config',
        '/mode',
      ].map((path) => [path, { target: node, changeOrigin: true, headers: { origin: node } }]),
    ),
  },
  test: { include: ['src/**/*.test.ts'], testTimeout: 60_000 },
}));
