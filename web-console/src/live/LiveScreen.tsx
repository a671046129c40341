import '../styles/live.css';
import { getRouteApi } from '@tanstack/react-router';
import { useMemo } from 'react';
import { api } from '../api/client';
import { useApiQuery } from '../api/query';
import { DemoPanel } from '../demo/DemoPanel';
import { Incidents } from '../lab/Incidents';
import { LabPanel } from '../lab/LabPanel';
import { ShowRequest } from '../ui/Curl';
import { Attention } from '../home/Attention';
import { BusiestTopics } from '../home/BusiestTopics';
import { useTopics } from '../topics/useTopics';
import { EventLog } from './EventLog';
import { useFeed } from './feed';
import { FeedLoading } from './FeedLoading';
import { LoadCharts } from './LoadCharts';
import { NodePanel } from './NodePanel';
import { usePlayhead } from './playhead';
import { indexAfter } from './series';
import { Tiles } from './Tiles';
import { TimeBar } from './TimeBar';
import { Topology } from './Topology';
import { topologyStateOf } from './topologyState';

const route = getRouteApi('/live');

export function LiveScreen() {
  return (
    <div className="page">
      <h1 className="hidden-text">Home</h1>
      <Attention />
      <Cluster />
    </div>
  );
}

function Cluster() {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const change = (part: Partial<typeof search>) =>
    void navigate({ search: (before) => ({ ...before, ...part }), replace: true });
  const { metrics, events, flow, caughtUp } = useFeed();
  const newest = Date.parse(metrics.at(-1)?.at ?? '') || 0;
  const playhead = usePlayhead(search, newest, change);
  const nodes = useApiQuery(['nodes'], (fetch) => api.GET('/api/v1/nodes', { fetch }));
  const voters = useMemo(
    () => new Set(nodes.data?.items.filter(({ roles }) => roles.includes('controller')).map(({ id }) => id)),
    [nodes.data],
  );
  const topics = useTopics().data?.items.filter(({ internal }) => !internal) ?? [];
  const sample = playhead.live ? metrics.at(-1) : (metrics[indexAfter(metrics, playhead.time) - 1] ?? metrics[0]);
  if (!sample) {
    return <FeedLoading rows={12} />;
  }
  const shownEvents = playhead.live ? events : events.slice(0, indexAfter(events, playhead.time));
  const chosen = search.node === undefined ? undefined : Number(search.node);
  const choose = (node?: number) => change({ node: node === undefined || node === chosen ? undefined : String(node) });
  // Once a cluster has data, that comes before the demo, and before the picture of a single node.
  const isInUse = topics.some(({ name }) => name !== 'demo');
  const isDataFirst = isInUse && sample.nodes.length === 1;
  const data = isInUse && (
    <>
      <LoadCharts metrics={metrics} />
      <BusiestTopics topics={topics} />
    </>
  );
  return (
    <>
      <Tiles sample={sample} />
      <div className={`live-grid${isInUse ? ' in-use' : ''}`}>
        <div className="column">
          {isDataFirst && data}
          <section className="panel" aria-label="Cluster topology">
            <header>
              <h2>Cluster</h2>
              <span className="quiet">{playhead.live ? 'live' : 'replay'}</span>
              <div className="push bar">
                <Legend />
                <ShowRequest
                  of={[
                    (fetch) => api.GET('/api/v1/metrics/live', { fetch }),
                    (fetch) => api.GET('/api/v1/flow', { fetch }),
                    (fetch) => api.GET('/api/v1/events', { fetch }),
                  ]}
                />
              </div>
            </header>
            <Topology
              topology={topologyStateOf(sample, voters)}
              flow={flow}
              time={playhead.time}
              live={playhead.live}
              chosen={chosen}
              choose={choose}
            />
            <TimeBar
              playhead={playhead}
              from={Date.parse(metrics[0]?.at ?? sample.at)}
              to={newest}
              events={events}
              change={change}
            />
          </section>
          {!isDataFirst && data}
          <div className="columns">
            <DemoPanel />
            <LabPanel nodes={sample.nodes.map(({ node }) => node)} chosen={chosen} choose={choose} />
          </div>
          {!isInUse && <LoadCharts metrics={metrics} />}
        </div>
        <div className="column">
          {chosen !== undefined && <NodePanel node={chosen} sample={sample} close={() => choose()} />}
          <Incidents />
          <EventLog events={shownEvents} complete={caughtUp} />
        </div>
      </div>
    </>
  );
}

function Legend() {
  return (
    <ul className="flow-legend">
      <li className="produce">produced</li>
      <li className="fetch">consumed and replicated</li>
    </ul>
  );
}
