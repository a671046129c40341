import type { Schema } from '../api/client';
import { letterOf } from '../groups/strips';
import { EmptyState } from '../ui/AsyncContent';
import { bytes, formatTime, groupDigits, plural } from '../ui/numbers';
import { Panel } from '../ui/Panel';
import { Pill } from '../ui/Pill';
import { Unknown } from '../ui/Unknown';

/** Each task with its member, as a letter and by name. */
export function TasksPanel({ of: { tasks, members, summary } }: { of: Schema['StreamsApplication'] }) {
  const letters = new Map(members.map(({ member }, at) => [member, letterOf(at)]));
  return (
    <Panel title="Tasks" aside={<span className="quiet">{plural(summary.tasks, 'task')}</span>} bare>
      <ul className="owners" aria-label="Members">
        {members.map(({ member, node, tasks: own }) => (
          <li key={member}>
            <b>{letters.get(member)}</b>
            <span>
              {member}
              <small>
                {plural(own, 'task')}, connected to node {node}
              </small>
            </span>
          </li>
        ))}
      </ul>
      {tasks.length === 0 ? (
        <EmptyState title="No tasks yet">The group is giving them to its members.</EmptyState>
      ) : (
        <div className="scroll tasks" tabIndex={0}>
          <table className="grid">
            <thead>
              <tr>
                <th>Task</th>
                <th>State</th>
                <th className="number">Lag</th>
                <th className="number">Rows</th>
                <th className="number wide-only">Size</th>
                <th className="number wide-only">Event time</th>
              </tr>
            </thead>
            <tbody>
              {tasks.map(({ task, member = '', state, restoredPercent, lag, rows, stateBytes, eventTimeMs }) => (
                <tr key={task}>
                  <td title={member}>
                    <b className="owner">{letters.get(member)}</b>
                    {task}
                  </td>
                  <td>
                    <TaskState state={state} restoredPercent={restoredPercent} />
                  </td>
                  <td className="number">{groupDigits(lag)}</td>
                  <td className="number">{groupDigits(rows)}</td>
                  <td className="number wide-only">{bytes(stateBytes)}</td>
                  <td className="number wide-only">
                    {eventTimeMs === undefined ? <Unknown /> : formatTime(eventTimeMs)}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </Panel>
  );
}

function TaskState({ state, restoredPercent }: { state: string; restoredPercent: number }) {
  return state === 'running' ? (
    <Pill tone="ok">Running</Pill>
  ) : state === 'restoring' ? (
    <Pill tone="candidate" title="The task reads its rows">{`Restoring ${restoredPercent} %`}</Pill>
  ) : (
    <Pill tone="candidate" title="The task reads its tables to their end">
      Loading
    </Pill>
  );
}
