package io.jofka.node.live.events;

import io.jofka.node.live.proto.EventDetail;
import io.jofka.node.live.proto.EventMessage;
import java.util.Map;
import java.util.TreeMap;

/** Converts events to and from the messages between nodes. */
public final class EventCodec {
    private EventCodec() {}

    public static EventMessage of(Event event) {
        EventMessage.Builder happened = EventMessage.newBuilder()
                .setAtMs(event.atMs())
                .setType(event.type())
                .setSentence(event.message());
        event.details().forEach((name, value) -> happened.addDetails(detail(name, value)));
        return happened.build();
    }

    private static EventDetail detail(String name, Object value) {
        EventDetail.Builder detail = EventDetail.newBuilder().setName(name);
        return switch (value) {
            case Boolean flag -> detail.setFlag(flag).build();
            case Double real -> detail.setReal(real).build();
            case Float real -> detail.setReal(real).build();
            case Number whole -> detail.setWhole(whole.longValue()).build();
            default -> detail.setText(value.toString()).build();
        };
    }

    public static Event of(int node, EventMessage happened) {
        Map<String, Object> details = new TreeMap<>();
        for (EventDetail detail : happened.getDetailsList()) {
            switch (detail.getValueCase()) {
                case TEXT -> details.put(detail.getName(), detail.getText());
                case WHOLE -> details.put(detail.getName(), detail.getWhole());
                case REAL -> details.put(detail.getName(), detail.getReal());
                case FLAG -> details.put(detail.getName(), detail.getFlag());
                case VALUE_NOT_SET -> {
                    // from a version that has more types
                }
            }
        }
        return Event.of(node, happened.getAtMs(), happened.getType(), happened.getSentence(), details);
    }
}
