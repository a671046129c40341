package io.jofka.node.sim;

import java.util.List;

/** What systems say in different languages, in turn: whoever looks for words in a message does not find them here. */
final class SimulatedErrors {
    private static final List<String> FULL = List.of(
            "No space left on device",
            "Auf dem Gerät ist kein Speicherplatz mehr verfügbar",
            "Aucun espace disponible sur le périphérique",
            "デバイスに空き領域がありません");
    private static final List<String> TOO_MANY_FILES =
            List.of("Too many open files", "Zu viele offene Dateien", "Trop de fichiers ouverts", "開いているファイルが多すぎます");
    private static final List<String> BROKEN =
            List.of("Input/output error", "Eingabe-/Ausgabefehler", "Erreur d'entrée/sortie", "入力/出力エラーです");

    private SimulatedErrors() {}

    static String full(long turn) {
        return inTurn(FULL, turn);
    }

    static String tooManyFiles(long turn) {
        return inTurn(TOO_MANY_FILES, turn);
    }

    static String broken(long turn) {
        return inTurn(BROKEN, turn);
    }

    private static String inTurn(List<String> messages, long turn) {
        return messages.get((int) (turn % messages.size()));
    }
}
