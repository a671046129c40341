import {
  IconActivityHeartbeat,
  IconArrowsExchange,
  IconBraces,
  IconChartLine,
  IconInfoCircle,
  IconLayoutList,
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
  { to: '/live', name: 'Live', key: 'l', icon: IconActivityHeartbeat },
  { to: '/topics', name: 'Topics', key: 't', icon: IconLayoutList },
  { to: '/groups', name: 'Groups', key: 'g', icon: IconUsersGroup },
  { to: '/queues', name: 'Queues', key: 'q', icon: IconListCheck },
  { to: '/schemas', name: 'Schemas', key: 'h', icon: IconBraces },
  { to: '/nodes', name: 'Nodes', key: 'n', icon: IconServer2 },
  { to: '/streams', name: 'Streams', key: 's', icon: IconSitemap },
  { to: '/transactions', name: 'Transactions', key: 'x', icon: IconArrowsExchange },
  { to: '/raft', name: 'Raft', key: 'r', icon: IconTopologyRing3 },
  { to: '/metrics', name: 'Metrics', key: 'm', icon: IconChartLine },
  { to: '/users', name: 'Users', key: 'u', icon: IconUser },
  { to: '/access', name: 'Access', key: 'c', icon: IconLock },
  { to: '/about', name: 'About', key: 'a', icon: IconInfoCircle },
] as const;
