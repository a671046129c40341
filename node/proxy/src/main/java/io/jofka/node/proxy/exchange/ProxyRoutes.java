package io.jofka.node.proxy.exchange;

import io.jofka.node.rest.data.RouteTable;
import io.jofka.node.rest.data.exchange.DataContext;
import java.util.function.Consumer;

/** Registers operations with the data path. */
public record ProxyRoutes(DataContext data, RouteTable table) {
    /** For an operation that does not wait for records. */
    public void add(String operationId, Consumer<ProxyCall> handler) {
        addLongPoll(operationId, call -> data.admission().requests().admit(() -> handler.accept(call)));
    }

    /** The handler admits the request itself. */
    public void addLongPoll(String operationId, Consumer<ProxyCall> handler) {
        table.add(
                operationId,
                (request, response, address) -> handler.accept(new ProxyCall(data, request, response, address)));
    }
}
