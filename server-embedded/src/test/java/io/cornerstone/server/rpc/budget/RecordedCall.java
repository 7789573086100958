package io.cornerstone.server.rpc.budget;

import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** A call on a socket, which records what the server does with it. */
final class RecordedCall<Q, R> extends ServerCall<Q, R> {
  private final MethodDescriptor<Q, R> method;
  private final ClientSocket socket;
  int requested;
  int responses;
  long unsentBytes;
  private int readyThreshold = 32 << 10;
  @Nullable Status status;

  RecordedCall(MethodDescriptor<Q, R> method, ClientSocket socket) {
    this.method = method;
    this.socket = socket;
  }

  @Override
  public void request(int messages) {
    requested += messages;
  }

  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public void sendMessage(R message) {
    responses++;
    unsentBytes += message instanceof MessageLite encoded ? encoded.getSerializedSize() : 0;
  }

  @Override
  public void setOnReadyThreshold(int bytes) {
    readyThreshold = bytes;
  }

  @Override
  public boolean isReady() {
    return unsentBytes < readyThreshold;
  }

  @Override
  public void close(Status closed, Metadata trailers) {
    status = closed;
  }

  @Override
  public boolean isCancelled() {
    return false;
  }

  @Override
  public Attributes getAttributes() {
    return Attributes.newBuilder().set(ClientSocket.KEY, socket).build();
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }
}
