package io.jofka.tests.bench;

import java.util.List;
import java.util.Locale;

/** Draws Jofka's rates relative to those of its peers as bars. The image has its own background, so it is legible on any page. */
final class ReportChart {
    private static final int WIDTH = 760;
    private static final int BARS_X = 374;
    private static final int BARS_WIDTH = 350;
    private static final int TOP = 64;
    private static final int ROW_HEIGHT = 28;

    /** @param label plain text without the special characters of XML */
    record Bar(String label, double ratio) {}

    private ReportChart() {}

    static String draw(List<Bar> bars) {
        double scale = BARS_WIDTH
                / Math.max(1, bars.stream().mapToDouble(Bar::ratio).max().orElse(1));
        StringBuilder rows = new StringBuilder();
        int y = TOP;
        for (Bar bar : bars) {
            rows.append(row(bar, y, Math.round(bar.ratio * scale)));
            y += ROW_HEIGHT;
        }
        return frame(rows.toString(), BARS_X + Math.round(scale), y);
    }

    private static String row(Bar bar, int y, long width) {
        return String.format(Locale.ROOT, """
            <text x="16" y="%1$d">%2$s</text>
            <text x="%3$d" y="%1$d" text-anchor="end">%4$.2f</text>
            <rect class="bar" x="%5$d" y="%6$d" width="%7$d" height="18"/>
            """, y + 14, bar.label, BARS_X - 10, bar.ratio, BARS_X, y, width);
    }

    private static String frame(String rows, long peerX, int bottom) {
        return String.format(Locale.ROOT, """
            <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d" role="img">
            <title>Jofka's rate at its default, relative to that of its peer</title>
            <style>
            text { font: 14px system-ui, sans-serif; fill: #1f2328 }
            .heading { font-weight: 600 }
            .background { fill: #ffffff }
            .bar { fill: #0969da }
            .peer { stroke: #1f2328; stroke-dasharray: 4 3 }
            @media (prefers-color-scheme: dark) {
              text { fill: #f0f6fc }
              .background { fill: #0d1117 }
              .bar { fill: #4493f8 }
              .peer { stroke: #f0f6fc }
            }
            </style>
            <rect class="background" width="%1$d" height="%2$d" rx="6"/>
            <text class="heading" x="16" y="26">Jofka's rate at its default, relative to that of its peer</text>
            %3$s<line class="peer" x1="%4$d" x2="%4$d" y1="%5$d" y2="%6$d"/>
            <text x="%4$d" y="%7$d" text-anchor="middle">peer = 1</text>
            </svg>
            """, WIDTH, bottom + 8, rows, peerX, TOP - 6, bottom - 4, TOP - 12);
    }
}
