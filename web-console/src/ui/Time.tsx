/** A formatted time. Its digits line up in a column, and its hyphens keep their usual width. */
export function Time({ text, title, dateTime }: { text: string; title?: string; dateTime?: string }) {
  const [, year, month, rest] = /^(\d{4})-(\d\d)-(.*)$/.exec(text) ?? [];
  return (
    <time title={title} dateTime={dateTime}>
      {rest ? (
        <>
          {year}
          <span>-</span>
          {month}
          <span>-</span>
          {rest}
        </>
      ) : (
        text
      )}
    </time>
  );
}
