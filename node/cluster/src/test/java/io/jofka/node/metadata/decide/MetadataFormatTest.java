package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaEntity.Match;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.ScramCredential;
import io.jofka.node.access.ScramMechanism;
import io.jofka.node.common.ProtoIds;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.CreateTopics;
import io.jofka.node.metadata.MetadataCommand.DeleteTopics;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.metadata.codec.Submission;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Metadata logs and nodes of earlier versions contain and send exactly these bytes. If a test fails, restore the
 * format; never change the bytes.
 */
final class MetadataFormatTest {
    private static final UUID ID = new UUID(-5, 7);
    private static final UUID INCARNATION = new UUID(0x0102030405060708L, 9);
    private static final TopicPartition PARTITION = new TopicPartition(ID, 3);
    private static final NodeImage NODE = new NodeImage(
            4,
            INCARNATION,
            true,
            false,
            true,
            "rack",
            Map.of("rest", new Endpoint("h", 8080)),
            List.of(ID),
            true,
            true);

    private static final ScramCredential CREDENTIAL =
            ScramCredential.ofKeys(ScramMechanism.SHA_512, new byte[] {1}, new byte[] {2}, new byte[] {3}, 8_192);

    private static final AclRule ACL = new AclRule(
            new Resource(ResourceType.TOPIC, "or"),
            PatternType.PREFIXED,
            "User:ann",
            "*",
            AclOperation.READ,
            Permission.ALLOW);

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    static Stream<Arguments> records() {
        return Stream.of(
                Arguments.of(
                        new MetadataRecord.Topic("orders", ID, true, 8, 9),
                        "080112220a1209fbffffffffffffff11070000000000000012066f726465727318012009" + "280a"),
                Arguments.of(new MetadataRecord.RemoveTopic(ID), "08011a140a1209fbffffffffffffff110700000000000000"),
                Arguments.of(
                        new MetadataRecord.Partition(
                                ID,
                                new PartitionImage(
                                        3,
                                        List.of(1, 2, 4),
                                        List.of(1, 2),
                                        List.of(4),
                                        1,
                                        5,
                                        6,
                                        List.of(4),
                                        List.of(2))),
                        "0801222e0a1209fbffffffffffffff11070000000000000010031a03010204220201022a"
                                + "01043002380540064a0104520102"),
                Arguments.of(
                        new MetadataRecord.PartitionChange(
                                ID,
                                3,
                                Optional.empty(),
                                Optional.of(List.of(2)),
                                Optional.empty(),
                                OptionalInt.of(2),
                                Optional.empty(),
                                Optional.empty()),
                        "08012a1d0a1209fbffffffffffffff110700000000000000100322030a01023004"),
                Arguments.of(
                        new MetadataRecord.NodeRegistered(NODE),
                        "08013246080412120908070605040302011109000000000000001801280132047261636b"
                                + "3a0c0a047265737412016818903f421209fbffffffffffffff1107000000000000004801"
                                + "5001"),
                Arguments.of(
                        new MetadataRecord.TopicConfig(ID, Map.of("retention.ms", Optional.of("1"))),
                        "080142270a1209fbffffffffffffff1107000000000000001a110a0c726574656e74696f" + "6e2e6d73120131"),
                Arguments.of(
                        new MetadataRecord.UserCredential("ann", CREDENTIAL),
                        "08016a13" + "0a03616e6e100" + "21a0101220102" + "2a0103308040"),
                Arguments.of(
                        new MetadataRecord.RemoveUserCredential("ann", ScramMechanism.SHA_256),
                        "080172070a03616e6e1001"),
                Arguments.of(new MetadataRecord.UserSeed("AQI="), "08017a040a020102"),
                Arguments.of(
                        new MetadataRecord.Acl(ACL),
                        "08018201" + "19" + "0802" + "12026f72" + "1804" + "2208557365723a616e6e" + "2a012a" + "3003"
                                + "3803"),
                Arguments.of(
                        new MetadataRecord.RemoveAcl(ACL),
                        "08018a01" + "19" + "0802" + "12026f72" + "1804" + "2208557365723a616e6e" + "2a012a" + "3003"
                                + "3803"),
                Arguments.of(
                        new MetadataRecord.Quota(
                                QuotaEntity.ofClient(Match.named("ann"), Match.DEFAULT),
                                QuotaKey.REQUEST_PERCENTAGE,
                                OptionalDouble.of(1.5)),
                        "08019201" + "26" + "0a050a03616e6e" + "1200" + "2212726571756573745f70657263656e74616765"
                                + "29000000000000f83f"),
                Arguments.of(new MetadataRecord.SessionKey(4, "AQI="), "08019a01" + "06" + "0804" + "12020102"));
    }

    @ParameterizedTest
    @MethodSource("records")
    void recordsKeepTheirFormat(MetadataRecord record, String hex) {
        assertThat(RecordCodec.record(bytes(hex)), is(record));
        assertThat(RecordCodec.bytes(record), is(bytes(hex)));
    }

    static Stream<Arguments> commands() {
        return Stream.of(
                Arguments.of(
                        new CreateTopics(
                                List.of(new NewTopic("orders", ID, -1, 3, Map.of(0, List.of(2, 1)), Map.of()))),
                        "0a2e0a2c0a2a0a066f7264657273121209fbffffffffffffff1107000000000000001801"
                                + "20062a08080012040a020402100118f403"),
                Arguments.of(
                        new DeleteTopics(List.of(new TopicKey(Optional.empty(), Optional.of(ID), Optional.of(3L)))),
                        "0a1a12180a16121209fbffffffffffffff1107000000000000001803100118f403"),
                Arguments.of(
                        new RegisterNode(NODE, Optional.of(ID)),
                        "0a622a600a4a080132460804121209080706050403020111090000000000000018012801"
                                + "32047261636b3a0c0a047265737412016818903f421209fbffffffffffffff1107000000"
                                + "0000000048015001121209fbffffffffffffff110700000000000000100118f403"),
                Arguments.of(
                        new FenceNode(4, INCARNATION, true),
                        "0a1a3218080412120908070605040302011109000000000000001801100118f403"),
                Arguments.of(
                        new AlterIsr(
                                2,
                                INCARNATION,
                                List.of(new IsrChange(ID, 3, 5, 6, List.of(2, 4), Map.of(4, INCARNATION)))),
                        "0a50524e080212120908070605040302011109000000000000001a360a1209fbffffffff"
                                + "ffffff1107000000000000001003180520062a0202043216080412120908070605040302"
                                + "01110900000000000000100118f403"),
                Arguments.of(
                        new ElectLeaders(ElectLeaders.Election.UNCLEAN, List.of(PARTITION)),
                        "0a1c5a1a080112160a1209fbffffffffffffff1107000000000000001003100118f403"),
                Arguments.of(
                        new MoveReplicas(List.of(new Move(PARTITION, Optional.of(List.of(1, 4))))),
                        "0a2262200a1e0a160a1209fbffffffffffffff110700000000000000100312040a020208" + "100118f403"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void commandsKeepTheirFormat(MetadataCommand<?> command, String hex) {
        Submission submission = new Submission(command, true, 500);
        assertThat(Submission.parse(bytes(hex)), is(submission));
        assertThat(submission.bytes(), is(bytes(hex)));
    }

    @Test
    void forwardedRequestsIdentifyPartitionsInAFormatOfTheirOwn() {
        assertThat(ProtoIds.id(PARTITION).toByteArray(), is(bytes("09fbffffffffffffff1107000000000000001803")));
    }
}
