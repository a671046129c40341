/** Color of an event: failures, leader changes and recoveries. Other events have none. */
export function toneOf(type: string): 'down' | 'leader' | 'ok' | undefined {
  if (
    /offline|fenced$|killed|damaged|log\.los|failed|disk\.full|incident\.begun|silent/.test(type) &&
    type !== 'node.unfenced'
  ) {
    return 'down';
  }
  if (/leader|incident\.led|election/.test(type)) {
    return 'leader';
  }
  return /unfenced|recovered|repaired|healed/.test(type) ? 'ok' : undefined;
}
