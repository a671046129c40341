package io.jofka.node.metadata.codec;

import com.google.protobuf.ByteString;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.metadata.MetadataCommand.AlterUsers;
import io.jofka.node.metadata.MetadataCommand.UserChange;
import io.jofka.node.metadata.UnreadableMetadata;
import io.jofka.node.metadata.proto.AlterUsersMessage;
import io.jofka.node.metadata.proto.UserChangeMessage;
import io.jofka.node.metadata.proto.UserCredentialRecord;
import java.util.Base64;

/** Encodes users for {@link RecordCodec} and {@link CommandCodec}. */
final class UserRecordCodec {
    private UserRecordCodec() {}

    static UserCredentialRecord message(String user, ScramCredential credential) {
        return UserCredentialRecord.newBuilder()
                .setUser(user)
                .setMechanism(credential.mechanism().code())
                .setSalt(bytes(credential.salt()))
                .setStoredKey(bytes(credential.storedKey()))
                .setServerKey(bytes(credential.serverKey()))
                .setIterations(credential.iterations())
                .build();
    }

    static ScramCredential credential(UserCredentialRecord record) {
        return new ScramCredential(
                mechanism(record.getMechanism()),
                text(record.getSalt()),
                text(record.getStoredKey()),
                text(record.getServerKey()),
                record.getIterations());
    }

    static ScramMechanism mechanism(int code) {
        return ScramMechanism.of(code)
                .orElseThrow(() -> new UnreadableMetadata("A credential has the unknown mechanism " + code
                        + ". A newer version of Jofka wrote it: upgrade this node."));
    }

    static ByteString bytes(String base64) {
        return ByteString.copyFrom(Base64.getDecoder().decode(base64));
    }

    static String text(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    static AlterUsersMessage message(AlterUsers command) {
        AlterUsersMessage.Builder message = AlterUsersMessage.newBuilder().setSeed(bytes(command.seed()));
        for (UserChange change : command.changes()) {
            UserChangeMessage.Builder one =
                    UserChangeMessage.newBuilder().setUser(change.user()).setMustBeNew(change.mustBeNew());
            change.credentials().forEach(credential -> one.addCredentials(message("", credential)));
            change.removed().forEach(mechanism -> one.addRemoved(mechanism.code()));
            message.addChanges(one);
        }
        return message.build();
    }

    static AlterUsers command(AlterUsersMessage message) {
        return new AlterUsers(
                message.getChangesList().stream()
                        .map(change -> new UserChange(
                                change.getUser(),
                                change.getCredentialsList().stream()
                                        .map(UserRecordCodec::credential)
                                        .toList(),
                                change.getRemovedList().stream()
                                        .map(UserRecordCodec::mechanism)
                                        .toList(),
                                change.getMustBeNew()))
                        .toList(),
                text(message.getSeed()));
    }
}
