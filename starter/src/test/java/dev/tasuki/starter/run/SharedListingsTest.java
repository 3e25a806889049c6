package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Context;
import io.grpc.Status;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SharedListingsTest {
  private static final int ROWS = 10_000;

  private final AtomicInteger listings = new AtomicInteger();
  private final AtomicInteger rows = new AtomicInteger();
  private final CompletableFuture<Boolean> asked = new CompletableFuture<>();
  private final CompletableFuture<Boolean> answers = new CompletableFuture<>();
  private final SharedListings<String> shared =
      new SharedListings<>(this::list, Thread::startVirtualThread);

  /** The first listing waits for the test. Each row has the number of its listing. */
  private Iterator<String> list(String query) {
    int listing = listings.incrementAndGet();
    asked.complete(true);
    if (listing == 1 && !answers.join()) {
      throw Status.UNAVAILABLE.asRuntimeException();
    }
    return IntStream.range(0, ROWS)
        .peek(_ -> rows.incrementAndGet())
        .mapToObj(row -> query + " " + listing + " " + row)
        .iterator();
  }

  private Stream<String> underWay() {
    Stream<String> first = shared.of("open");
    asked.join();
    return first;
  }

  @Test
  void readersThatArriveDuringAListingShareOneThatBeginsAfterThem() {
    Stream<String> first = underWay();
    List<Stream<String>> later = Stream.generate(() -> shared.of("open")).limit(20).toList();
    answers.complete(true);

    assertThat(first).hasSize(ROWS).startsWith("open 1 0");
    later.forEach(
        reader -> assertThat(reader).hasSize(ROWS).startsWith("open 2 0").endsWith("open 2 9999"));
    assertThat(listings).hasValue(2);
    assertThat(rows).hasValue(2 * ROWS);
  }

  @Test
  void anotherQueryDoesNotWaitAndIsReadOnlyAsFarAsItsReaderGoes() {
    var _ = underWay();
    assertThat(shared.of("locks").findFirst()).hasValue("locks 2 0");
    assertThat(rows).hasValueLessThan(1_000);
    answers.complete(true);
  }

  @Test
  void aFailureReachesAllWhoWaitAndIsNotKept() {
    List<Stream<String>> readers = List.of(underWay(), shared.of("open"));
    answers.complete(false);

    readers.forEach(reader -> assertThatThrownBy(reader::toList).hasMessage("UNAVAILABLE"));
    assertThat(shared.of("open")).hasSize(ROWS);
  }

  @Test
  void aReaderThatGivesUpDoesNotFailTheOthers() {
    var _ = underWay();
    Stream<String> patient = shared.of("open");
    try (Context.CancellableContext over = Context.current().withCancellation()) {
      over.cancel(null);
      assertThatThrownBy(() -> over.call(() -> shared.of("open").toList()))
          .hasMessageContaining("CANCELLED");
    }
    answers.complete(true);
    assertThat(patient).hasSize(ROWS);
  }
}
