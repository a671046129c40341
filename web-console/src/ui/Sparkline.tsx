interface SparklineProps {
  values: readonly number[];
  label: string;
}

const WIDTH = 120;
const HEIGHT = 24;

export function Sparkline({ values, label }: SparklineProps) {
  const maxValue = Math.max(1, ...values);
  const step = WIDTH / Math.max(1, values.length - 1);
  const points = values.map(
    (value, at) => `${(at * step).toFixed(1)},${(HEIGHT - 2 - (value / maxValue) * (HEIGHT - 4)).toFixed(1)}`,
  );
  return (
    <svg width={WIDTH} height={HEIGHT} role="img" aria-label={label} style={{ display: 'block' }}>
      <polyline
        points={points.join(' ')}
        fill="none"
        stroke="var(--follower)"
        strokeWidth="1.5"
        strokeLinejoin="round"
      />
    </svg>
  );
}
