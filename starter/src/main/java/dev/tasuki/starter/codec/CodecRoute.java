package dev.tasuki.starter.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.tasuki.starter.api.ApiAuthentication;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import java.util.function.UnaryOperator;

/**
 * Decodes a run's payloads for users who may view the run. Each payload's proof identifies its run.
 * There is no encode route, since callers could use it to forge proofs.
 */
@Controller("/api/v1/codec")
@ExecuteOn(TaskExecutors.BLOCKING)
final class CodecRoute {
  private final HistoryReaders readers;

  CodecRoute(HistoryReaders readers) {
    this.readers = readers;
  }

  @Post("/decode")
  @Consumes(MediaType.ALL)
  byte[] decode(HttpRequest<?> request, @Body byte[] body) throws InvalidProtocolBufferException {
    UnaryOperator<Payload> reader = readers.of(ApiAuthentication.personOf(request));
    Payloads.Builder values = read(body);
    for (int i = 0; i < values.getPayloadsCount(); i++) {
      values.setPayloads(i, reader.apply(values.getPayloads(i)));
    }
    return JsonFormat.printer().omittingInsignificantWhitespace().print(values).getBytes(UTF_8);
  }

  private static Payloads.Builder read(byte[] body) {
    Payloads.Builder values = Payloads.newBuilder();
    try {
      JsonFormat.parser().ignoringUnknownFields().merge(new String(body, UTF_8), values);
      return values;
    } catch (InvalidProtocolBufferException e) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("codec.invalid-body"), e);
    }
  }
}
