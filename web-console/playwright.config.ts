import { defineConfig } from '@playwright/test';

// ConsoleIT runs `newcomer` and `screens`. The full suite takes several minutes: --project=all.
export default defineConfig({
  testDir: 'e2e',
  outputDir: 'target/e2e/results',
  globalSetup: './e2e/cluster.ts',
  workers: 1,
  timeout: 180_000,
  expect: { timeout: 60_000 },
  reporter: [['list']],
  use: {
    viewport: { width: 1280, height: 860 },
    launchOptions: { executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium', args: ['--no-sandbox'] },
    screenshot: 'only-on-failure',
  },
  projects: [
    { name: 'newcomer', testMatch: 'newcomer.spec.ts' },
    {
      name: 'screens',
      testMatch: /(balance|budget|daily|damage|files|flows|links|moves|queues|schemas|security)\.spec\.ts$/,
    },
    { name: 'all', testMatch: /(?<!memory|pictures)\.spec\.ts$/ },
    { name: 'pictures', testMatch: 'pictures.spec.ts' },
    { name: 'memory', testMatch: 'memory.spec.ts', timeout: 900_000 },
  ],
});
