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

/** Screens in the sidebar, the command palette and the keyboard shortcuts (g, then `key`). */
export const screens = [
  { to: '/live', name: 'Home', section: '', key: 'l', icon: IconHome },
  { to: '/topics', name: 'Topics', section: 'Data', key: 't', icon: IconLayoutList },
  { to: '/schemas', name: 'Schemas', section: 'Data', key: 'h', icon: IconBraces },
  { to: '/transactions', name: 'Transactions', section: 'Data', key: 'x', icon: IconArrowsExchange },
  { to: '/groups', name: 'Groups', section: 'Consumers', key: 'g', icon: IconUsersGroup },
  { to: '/queues', name: 'Queues', section: 'Consumers', key: 'q', icon: IconListCheck },
  { to: '/streams', name: 'Streams', section: 'Consumers', key: 's', icon: IconSitemap },
  { to: '/nodes', name: 'Nodes', section: 'Cluster', key: 'n', icon: IconServer2 },
  { to: '/links', name: 'Links', section: 'Cluster', key: 'i', icon: IconLink },
  { to: '/metrics', name: 'Metrics', section: 'Cluster', key: 'm', icon: IconChartLine },
  { to: '/raft', name: 'Raft', section: 'Cluster', key: 'r', icon: IconTopologyRing3 },
  { to: '/users', name: 'Users', section: 'Security', key: 'u', icon: IconUser },
  { to: '/access', name: 'Access', section: 'Security', key: 'c', icon: IconLock },
  { to: '/quotas', name: 'Quotas', section: 'Security', key: 'o', icon: IconGauge },
  { to: '/about', name: 'About', section: 'Help', key: 'a', icon: IconInfoCircle },
] as const;

/** The screens at the bottom of a phone. */
export const mainScreens = screens.filter(({ to }) => ['/live', '/topics', '/groups', '/queues'].includes(to));
