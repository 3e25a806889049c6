package dev.tasuki.workflows.run;

import dev.tasuki.runs.payload.PayloadMemory;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;

/** A store that fails as often as it is told, counts what it is asked for, and can lose things. */
public final class UnsteadyStore implements PayloadStore {
  public final AtomicInteger failingPuts = new AtomicInteger();
  public final AtomicInteger failingGets = new AtomicInteger();
  public final AtomicInteger puts = new AtomicInteger();
  public final AtomicInteger gets = new AtomicInteger();
  public final AtomicInteger failed = new AtomicInteger();
  public final Set<String> digests = new ConcurrentSkipListSet<>();
  private final AtomicInteger steady = new AtomicInteger();
  private final PayloadMemory memory = new PayloadMemory();
  private volatile Optional<byte[]> other = Optional.empty();

  /** From now on it gives this, whatever it is asked for. */
  public void giveInstead(byte[] bytes) {
    other = Optional.of(bytes.clone());
  }

  /** After so many that it takes, it does not take the next ones. */
  public void failPutsAfter(int taken, int refused) {
    steady.set(taken);
    failingPuts.set(refused);
  }

  @Override
  public String put(byte[] bytes) throws PayloadStoreException {
    if (steady.getAndUpdate(n -> Math.max(0, n - 1)) == 0) {
      fail(failingPuts);
    }
    puts.incrementAndGet();
    String digest = memory.put(bytes);
    digests.add(digest);
    return digest;
  }

  @Override
  public Optional<byte[]> get(String digest) throws PayloadStoreException {
    fail(failingGets);
    gets.incrementAndGet();
    return other.or(() -> memory.get(digest));
  }

  @Override
  public String place() {
    return "/some/folder";
  }

  private void fail(AtomicInteger times) throws PayloadStoreException {
    if (times.getAndUpdate(n -> Math.max(0, n - 1)) > 0) {
      failed.incrementAndGet();
      throw new PayloadStoreException(Text.literal("the disk is away"));
    }
  }
}
