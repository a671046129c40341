/** Characters at the end of a name that stay visible. */
const SUFFIX_LENGTH = 22;

/** A name that is shortened in its middle if it does not fit, since long names often differ only at one end. */
export function LongName({ name }: { name: string }) {
  const characters = [...name];
  return characters.length <= SUFFIX_LENGTH + 12 ? (
    name
  ) : (
    <span className="long-name">
      <span>{characters.slice(0, -SUFFIX_LENGTH).join('')}</span>
      <span>{characters.slice(-SUFFIX_LENGTH).join('')}</span>
    </span>
  );
}
