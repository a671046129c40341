import type { Schema } from '../api/client';

interface Step {
  name: string;
  /** Time since the start of the incident. Undefined until the step is reached. */
  ms?: number;
}

/** Recovery steps of an incident. A new controller is a step only if the old one was lost. */
export function stepsOf(incident: Schema['Incident']): Step[] {
  if (incident.cause === 'flip-bit') {
    return [
      { name: 'Damage detected', ms: incident.detectedMs },
      { name: 'Log repaired', ms: incident.repairedMs },
    ];
  }
  return [
    { name: 'Failure detected', ms: incident.detectedMs },
    ...(incident.wasController ? [{ name: 'New controller elected', ms: incident.controllerMs }] : []),
    { name: 'All partitions online', ms: incident.ledMs },
    { name: 'All replicas in sync', ms: incident.inSyncMs },
  ];
}

/** Returns the demo load that ran during the incident and can report lost records. */
export function demoLoadDuring(incident: Schema['Incident'], loads: readonly Schema['DemoLoad'][] = []) {
  const at = Date.parse(incident.at);
  return loads.findLast(({ startedAt, running }) => running && Date.parse(startedAt) <= at);
}
