package io.jofka.node.records.files;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.ParsedTime;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.data.schema.Columns;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CellReaderTest {
    /** Reads the first of these cells, which are separated by bars, in a file with semicolons. */
    private static String read(Columns.Type type, String cells, String option) {
        List<String> column = List.of(cells.split("\\|", -1));
        FileOptions.Notation notation = new FileOptions.Notation(
                option.matches("POINT|COMMA") ? NumberCells.Separator.valueOf(option) : null,
                option.matches("[DMY]{3}") ? ParsedTime.Order.valueOf(option) : null,
                option.contains("/") ? ZoneId.of(option) : null,
                false);
        return new CellReader(
                        new Columns(Map.of("c", type), Set.of(), false),
                        notation,
                        all -> column.forEach(cell -> all.read("c", cell, false)))
                .read("c", column.getFirst(), false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        NUMBER; 19,90; ''; 19.90
        NUMBER; 1,250.00; ''; 1250.00
        NUMBER; -1.250.000,5; ''; -1250000.5
        NUMBER; 1 250,5; ''; 1250.5
        NUMBER; 12,50,000; ''; 1250000
        NUMBER; (12.50); ''; -12.50
        NUMBER; 0,250; ''; 0.25
        NUMBER; －１９．９０; ''; -19.90
        NUMBER; １²; ''; １²
        NUMBER; 12.25-; ''; -12.25
        NUMBER; 1.250|19,90; ''; 1250
        NUMBER; 1.250|7|19.9; ''; 1.250
        NUMBER; 1,250; POINT; 1250
        NUMBER; 1,250; COMMA; 1.25
        NUMBER; 01067; ''; 01067
        NUMBER; 1,2,3; ''; 1,2,3
        NUMBER; 12 %; ''; 12 %
        BOOLEAN; 1; ''; true
        BOOLEAN; FALSCH; ''; false
        BOOLEAN; 2; ''; 2
        DATE; 31.01.2026; ''; 2026-01-31
        DATE; 01.02.2026; MDY; 2026-02-01
        DATE; 1/31/2026; ''; 2026-01-31
        DATE; 1/2/2026|13/2/2026; ''; 2026-02-01
        DATE; 1/2/2026|2/13/2026; ''; 2026-01-02
        DATE; 2/2/2026; ''; 2026-02-02
        DATE; 1/2/26; MDY; 2026-01-02
        DATE; 31.01.85; DMY; 1985-01-31
        DATE; 2026/1/2 0:00; DMY; 2026-01-02
        DATE; Jan 2, 2026; ''; 2026-01-02
        DATE; 2-January-2026; MDY; 2026-01-02
        DATE; 30.02.2026; ''; 30.02.2026
        DATE; 31.01.2026 10:00; ''; 31.01.2026 10:00
        DATE; 46053; ''; 46053
        TIME; 12:05 AM; ''; 00:05:00
        LOCAL_TIMESTAMP; 1/31/2026 2:30:01.5 pm; ''; 2026-01-31T14:30:01.5
        TIMESTAMP; 31.07.2026 14:30; Europe/Berlin; 2026-07-31T14:30:00+02:00
        TIMESTAMP; 2026-01-31 14:30:00 +0100; America/Lima; 2026-01-31T14:30:00+01:00
        TIMESTAMP; 2026-01-31T14:30:00Z; ''; 2026-01-31T14:30:00Z
        OTHER; 19,90; COMMA; 19,90
        """)
    void aCellGetsItsOnlyReadingOrStaysAsItIs(Columns.Type type, String cells, String option, String expected) {
        assertThat(read(type, cells, option), is(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        NUMBER; 1.250|7; ''; 1.250 or 1250
        NUMBER; 1,250|1,5|1.5; ''; decimalSeparator=comma
        NUMBER; 19,90; POINT; another decimal separator
        DATE; 1/2/2026; ''; 2026-02-01 or 2026-01-02
        DATE; 1/2/2026|13/1/2026|1/13/2026; ''; dateOrder=dmy, dateOrder=mdy
        DATE; 1/2/2026|13.01.2026; ''; dateOrder=dmy, dateOrder=mdy
        DATE; 1/31/2026; DMY; no date in the given order
        DATE; 1/31/26; ''; any century
        TIMESTAMP; 2026-01-31 14:30; ''; [timeZone]
        TIMESTAMP; 25.10.2026 2:30; Europe/Berlin; exists twice
        TIMESTAMP; 29.03.2026 2:30; Europe/Berlin; does not exist
        """)
    void aCellWithSeveralReadingsIsRejected(Columns.Type type, String cells, String option, String expected) {
        Problem problem =
                assertThrows(InvalidFile.class, () -> read(type, cells, option)).problem();
        assertThat(problem.detail() + problem.suggestions(), containsString(expected));
    }
}
