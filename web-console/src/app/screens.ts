import {
  IconGauge,
  IconHome,
  IconArrowsExchange,
  IconBraces,
  IconChartLine,
  IconInfoCircle,
  IconLayoutList,
  IconLink,
  IconListCheck,
  IconLock,
  IconServer2,
  IconSitemap,
  IconTopologyRing3,
  IconUser,
  IconUsersGroup,
} from '@tabler/icons-react';

/** Screens in the sidebar, the command palette and the keyboard shortcuts (g, then `key`), each with its page in the manual. */
export const screens = [
  { to: '/live', name: 'Home', section: '', key: 'l', icon: IconHome, manual: 'use/console.html' },
  { to: '/topics', name: 'Topics', section: 'Data', key: 't', icon: IconLayoutList, manual: 'concepts.html' },
  { to: '/schemas', name: 'Schemas', section: 'Data', key: 'h', icon: IconBraces, manual: 'use/schemas.html' },
  {
    to: '/transactions',
    name: 'Transactions',
    section: 'Data',
    key: 'x',
    icon: IconArrowsExchange,
    manual: 'use/rest-transactions.html',
  },
  {
    to: '/groups',
    name: 'Groups',
    section: 'Consumers',
    key: 'g',
    icon: IconUsersGroup,
    manual: 'use/rest-consume.html#groups',
  },
  { to: '/queues', name: 'Queues', section: 'Consumers', key: 'q', icon: IconListCheck, manual: 'use/queues.html' },
  { to: '/streams', name: 'Streams', section: 'Consumers', key: 's', icon: IconSitemap, manual: 'use/streams.html' },
  { to: '/nodes', name: 'Nodes', section: 'Cluster', key: 'n', icon: IconServer2, manual: 'operate/replicas.html' },
  { to: '/links', name: 'Links', section: 'Cluster', key: 'i', icon: IconLink, manual: 'operate/standby.html' },
  {
    to: '/metrics',
    name: 'Metrics',
    section: 'Cluster',
    key: 'm',
    icon: IconChartLine,
    manual: 'reference/metrics.html',
  },
  {
    to: '/raft',
    name: 'Raft',
    section: 'Cluster',
    key: 'r',
    icon: IconTopologyRing3,
    manual: 'operate/controllers.html',
  },
  { to: '/users', name: 'Users', section: 'Security', key: 'u', icon: IconUser, manual: 'operate/security.html' },
  { to: '/access', name: 'Access', section: 'Security', key: 'c', icon: IconLock, manual: 'operate/acls.html' },
  { to: '/quotas', name: 'Quotas', section: 'Security', key: 'o', icon: IconGauge, manual: 'operate/quotas.html' },
  { to: '/about', name: 'About', section: 'Help', key: 'a', icon: IconInfoCircle, manual: 'index.html' },
] as const;

/** The screens at the bottom of a phone. */
export const mainScreens = screens.filter(({ to }) => ['/live', '/topics', '/groups', '/queues'].includes(to));
