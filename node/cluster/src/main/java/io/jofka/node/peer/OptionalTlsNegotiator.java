package io.jofka.node.peer;

import io.grpc.ServerCredentials;
import io.grpc.internal.ObjectPool;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.concurrent.Executor;

/** Lets one port serve nodes with and without TLS, which it recognises by their first byte. */
final class OptionalTlsNegotiator implements ProtocolNegotiator {
    private static final int HANDSHAKE = 0x16;

    private final ProtocolNegotiator encrypted;
    private final ProtocolNegotiator plain = InternalProtocolNegotiators.serverPlaintext();

    private OptionalTlsNegotiator(SslContext tls) {
        this.encrypted = InternalProtocolNegotiators.serverTls(tls);
    }

    static ServerCredentials credentials(SslContext tls) {
        return InternalNettyServerCredentials.create(new InternalProtocolNegotiator.ServerFactory() {
            @Override
            public ProtocolNegotiator newNegotiator(ObjectPool<? extends Executor> offloadExecutorPool) {
                return new OptionalTlsNegotiator(tls);
            }
        });
    }

    @Override
    public AsciiString scheme() {
        return encrypted.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new FirstByte(grpc);
    }

    @Override
    public void close() {
        encrypted.close();
        plain.close();
    }

    private final class FirstByte extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler grpc;

        FirstByte(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        /** The event that starts a negotiation is for the handler that follows. */
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (!event.equals(InternalProtocolNegotiationEvent.getDefault())) {
                context.fireUserEventTriggered(event);
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            boolean isTls = in.getUnsignedByte(in.readerIndex()) == HANDSHAKE;
            ChannelHandler next = (isTls ? encrypted : plain).newHandler(grpc);
            context.pipeline().addAfter(context.name(), null, next);
            context.fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault());
            context.pipeline().remove(this);
        }
    }
}
