/** Characters at the end of a name that stay visible. */
const END = 22;

/** A name that is shortened in its middle if it does not fit, since long names often differ only at one end. */
export function LongName({ name }: { name: string }) {
  const characters = [...name];
  return characters.length <= END + 12 ? (
    name
  ) : (
    <span className="long-name">
      <span>{characters.slice(0, -END).join('')}</span>
      <span>{characters.slice(-END).join('')}</span>
    </span>
  );
}
