package io.jofka.node.metadata.codec;

import com.google.protobuf.ByteString;
import io.jofka.node.common.ProtoIds;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.proto.AdoptLogsMessage;
import io.jofka.node.metadata.proto.CommitRemoteMessage;
import io.jofka.node.metadata.proto.RestoreMessage;
import io.jofka.node.metadata.proto.TableChangeRecord;
import io.jofka.node.metadata.proto.TableRow;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes changes of the tables of features, in commands and in records. */
final class TableCodec {
    private TableCodec() {}

    static TableChangeRecord message(String table, long revision, Map<String, Optional<ByteString>> rows) {
        TableChangeRecord.Builder message =
                TableChangeRecord.newBuilder().setTable(table).setRevision(revision);
        new TreeMap<>(rows).forEach((key, value) -> {
            TableRow.Builder row = TableRow.newBuilder().setKey(key);
            value.ifPresent(row::setValue);
            message.addRows(row);
        });
        return message.build();
    }

    static CommitRemoteMessage message(MetadataCommand.CommitRemote command) {
        CommitRemoteMessage.Builder message = CommitRemoteMessage.newBuilder();
        command.commits()
                .forEach(commit -> message.addCommitsBuilder()
                        .setPartition(ProtoIds.id(commit.partition()))
                        .setLeaderEpoch(commit.leaderEpoch())
                        .setFolder(commit.log().directory())
                        .setPointer(commit.log().encode()));
        return message.build();
    }

    static RestoreMessage message(MetadataCommand.Restore command) {
        RestoreMessage.Builder message = RestoreMessage.newBuilder().setRevision(command.revision());
        command.records().forEach(record -> message.addRecords(ByteString.copyFrom(RecordCodec.bytes(record))));
        return message.build();
    }

    static MetadataRecord.TableChange change(TableChangeRecord message) {
        Map<String, Optional<ByteString>> rows = new HashMap<>();
        message.getRowsList()
                .forEach(
                        row -> rows.put(row.getKey(), row.hasValue() ? Optional.of(row.getValue()) : Optional.empty()));
        return new MetadataRecord.TableChange(message.getTable(), message.getRevision(), Map.copyOf(rows));
    }

    static MetadataCommand.CommitRemote command(CommitRemoteMessage message) {
        return new MetadataCommand.CommitRemote(message.getCommitsList().stream()
                .map(commit -> new MetadataCommand.RemoteCommit(
                        ProtoIds.partition(commit.getPartition()),
                        commit.getLeaderEpoch(),
                        RemoteLog.decode(commit.getFolder(), commit.getPointer())))
                .toList());
    }

    static MetadataCommand.Restore command(RestoreMessage message) {
        return new MetadataCommand.Restore(
                message.getRevision(),
                message.getRecordsList().stream()
                        .map(bytes -> RecordCodec.record(bytes.toByteArray()))
                        .toList());
    }

    static MetadataCommand.ChangeTable command(TableChangeRecord message) {
        MetadataRecord.TableChange change = change(message);
        return new MetadataCommand.ChangeTable(change.table(), change.revision(), change.rows());
    }

    static MetadataCommand.AdoptLogs command(AdoptLogsMessage message) {
        return new MetadataCommand.AdoptLogs(
                message.getNode(),
                message.getLogsList().stream().map(ProtoIds::partition).toList());
    }
}
