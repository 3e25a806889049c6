package dev.tasuki.runbook.parse;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Works on many files on all cores. Each core takes the next file when it is free: a parallel
 * stream shares them out in a few large parts, and leaves cores idle where files differ in size.
 */
public final class EachFile {
  private EachFile() {}

  /** Processes the files in parallel, and returns the results in input order. */
  public static <F, R> List<R> map(List<F> files, Function<F, R> work) {
    AtomicReferenceArray<R> results = new AtomicReferenceArray<>(files.size());
    AtomicInteger next = new AtomicInteger();
    IntStream.range(0, Math.min(files.size(), Runtime.getRuntime().availableProcessors()))
        .parallel()
        .forEach(_ -> {
          for (int i = next.getAndIncrement(); i < files.size(); i = next.getAndIncrement()) {
            results.set(i, work.apply(files.get(i)));
          }
        });
    return IntStream.range(0, files.size()).mapToObj(results::get).toList();
  }
}
