package io.jofka.cli.backup;

import io.jofka.api.model.BackupTransfer;
import io.jofka.api.model.BackupTransferCall;
import io.jofka.sdk.admin.BackupAdmin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;

/**
 * Moves objects between a folder and the node that runs a backup or a restore.
 *
 * @param progress gets the number of bytes that have moved so far
 */
public record FolderTransfer(BackupAdmin backups, BackupFolder folder, LongConsumer progress) {
    /** The node gives up on a client that stays silent, as while it computes the checksum of a large file. */
    private static final int HEARTBEAT_SECONDS = 5;

    private static final byte[] EMPTY = new byte[0];

    /** Answers the calls of the node, and returns the transfer once it has a result. */
    public BackupTransfer run(BackupTransfer started) throws IOException, InterruptedException {
        BackupTransfer transfer = started;
        long bytes = 0;
        while (transfer.saved() == null && transfer.restored() == null) {
            BackupTransferCall call = transfer.call();
            byte[] answer = call == null ? EMPTY : answerWithHeartbeats(transfer.id(), call);
            bytes += call != null && call.operation().equals(BackupTransferCall.WRITE) ? call.length() : answer.length;
            progress.accept(bytes);
            transfer = backups.continueTransfer(transfer.id(), call == null ? 0 : call.number(), answer);
        }
        return transfer;
    }

    private byte[] answerWithHeartbeats(String id, BackupTransferCall call) throws IOException, InterruptedException {
        byte[] content =
                call.operation().equals(BackupTransferCall.WRITE) ? backups.transferContent(id, call.number()) : EMPTY;
        FutureTask<byte[]> answer = new FutureTask<>(() -> answer(call, content));
        Thread.startVirtualThread(answer);
        while (true) {
            try {
                return answer.get(HEARTBEAT_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException stillWorking) {
                backups.continueTransfer(id, 0, EMPTY);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException file ? file : new IOException(e.getCause());
            }
        }
    }

    private byte[] answer(BackupTransferCall call, byte[] content) throws IOException {
        return switch (call.operation()) {
            case BackupTransferCall.LIST -> folder.list(call.key(), call.length());
            case BackupTransferCall.CHECK ->
                folder.damage(call.key()).orElse("").getBytes(StandardCharsets.UTF_8);
            case BackupTransferCall.READ -> folder.read(call.key(), call.from(), call.length());
            case BackupTransferCall.WRITE -> {
                folder.write(call.key(), content);
                yield EMPTY;
            }
            default -> throw new IOException("The node asks to " + call.operation() + " a file. Use a newer jofka.");
        };
    }
}
