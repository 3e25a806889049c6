package dev.tasuki.sandbox.aws.scenario;

import com.google.common.cache.CacheBuilder;
import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Remembers read responses from before the last change, to simulate eventual consistency. */
final class EarlierReads {
  private record SeenAnswer(Response answer, long changes) {}

  private record LastChange(Instant at, long number) {}

  private final Map<WireCall, SeenAnswer> answers =
      CacheBuilder.newBuilder().maximumSize(2_000).<WireCall, SeenAnswer>build().asMap();
  private final Map<List<String>, LastChange> changes = new HashMap<>();
  private long count;

  void changed(WireCall call, Instant now) {
    changes.put(scope(call), new LastChange(now, ++count));
  }

  void answered(WireCall read, Response answer) {
    answers.put(read, new SeenAnswer(answer, count));
  }

  /** The time of the last change, if this read has not seen it yet. */
  Optional<Instant> unseenChange(WireCall read) {
    SeenAnswer seen = answers.get(read);
    return Optional.ofNullable(changes.get(scope(read)))
        .filter(last -> seen == null || seen.changes() < last.number())
        .map(LastChange::at);
  }

  Optional<Response> answer(WireCall read) {
    return Optional.ofNullable(answers.get(read)).map(SeenAnswer::answer);
  }

  private static List<String> scope(WireCall call) {
    return List.of(call.account(), call.region(), call.operation().serviceName());
  }
}
