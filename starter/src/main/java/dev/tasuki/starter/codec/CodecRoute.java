package dev.tasuki.starter.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.api.ApiAuthentication;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.history.HistoryProtection;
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
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decodes a run's payloads for users who may view the run. Each payload's proof identifies its run.
 * There is no encode route, since callers could use it to forge proofs.
 */
@Controller("/api/v1/codec")
@ExecuteOn(TaskExecutors.BLOCKING)
final class CodecRoute {
  /** A small request can name many large values; those beyond this stay as they are. */
  private static final long ANSWER_BYTES = 8L * 1024 * 1024;

  private final HistoryProtection protection;
  private final Runs runs;
  private final RunViewers viewers;
  private final Journal journal;
  private final Audit audit;
  private final Clock clock;

  CodecRoute(
      HistoryProtection protection,
      Runs runs,
      RunViewers viewers,
      Journal journal,
      Audit audit,
      Clock clock) {
    this.protection = protection;
    this.runs = runs;
    this.viewers = viewers;
    this.journal = journal;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * A history also holds values of other workflows, so what may not be seen comes back as it was.
   */
  @Post("/decode")
  @Consumes(MediaType.ALL)
  byte[] decode(HttpRequest<?> request, @Body byte[] body) throws InvalidProtocolBufferException {
    Person person = ApiAuthentication.personOf(request);
    Map<String, Boolean> admitted = new TreeMap<>();
    Payloads.Builder values = read(body);
    long bytes = 0;
    for (int i = 0; i < values.getPayloadsCount() && bytes < ANSWER_BYTES; i++) {
      Optional<HistoryProtection.Hidden> hidden = protection.hidden(values.getPayloads(i));
      if (hidden.isPresent()
          && admitted.computeIfAbsent(hidden.get().workflow(), run -> admit(person, run))) {
        Payload open = hidden.get().open().get();
        bytes += open.getSerializedSize();
        if (viewers.mayRead(person, hidden.get().workflow(), open.getData().toStringUtf8())) {
          values.setPayloads(i, open);
        }
      }
    }
    return JsonFormat.printer().omittingInsignificantWhitespace().print(values).getBytes(UTF_8);
  }

  /** One page of the Web UI makes many requests: the journal gets one entry a minute. */
  private boolean admit(Person person, String run) {
    if (run.isEmpty() || !runs.mayView(person, run)) {
      audit.refused(
          "codec",
          person.name(),
          run,
          new RunbookException(
              RunbookError.NOT_ALLOWED, Text.of("codec.not-allowed", person.name())));
      return false;
    }
    Instant now = clock.instant();
    journal.append(
        JournalEntry.of("codec", now, person.name(), "decode", Map.of())
            .about(run, "")
            .once(person.name() + " " + now.truncatedTo(ChronoUnit.MINUTES)));
    return true;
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
