package dev.tasuki.configuration.installation;

import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;

/**
 * Arranges what a JVM does by chance when many threads load classes. A virtual thread is next in
 * line for a jar, a platform thread waits behind it with a class's lock, and virtual threads that
 * cannot leave their carriers wait for that class. It ends only if a carrier is left for the first.
 */
final class PinnedCarriers {
  private static final int PINNED = 50;
  static final Object JAR = new Object();
  static final Object CLASS = new Object();

  private PinnedCarriers() {}

  public static void main(String[] arguments) throws Exception {
    byte[] initializer;
    try (var in = PinnedCarriers.class.getResourceAsStream("PinnedCarriers$Initializer.class")) {
      initializer = in.readAllBytes();
    }
    List<Thread> threads = new ArrayList<>();
    synchronized (JAR) {
      threads.add(blocked(Thread.ofVirtual().start(() -> holding(JAR, () -> {}))));
      threads.add(
          blocked(Thread.ofPlatform().start(() -> holding(CLASS, () -> holding(JAR, () -> {})))));
      for (int i = 0; i < PINNED; i++) {
        threads.add(blocked(Thread.ofVirtual().start(() -> initialize(initializer))));
      }
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private static Thread blocked(Thread thread) {
    while (thread.getState() != Thread.State.BLOCKED) {
      Thread.onSpinWait();
    }
    return thread;
  }

  static void holding(Object lock, Runnable work) {
    synchronized (lock) {
      work.run();
    }
  }

  private static void initialize(byte[] initializer) {
    try {
      var _ = MethodHandles.lookup().defineHiddenClass(initializer, true);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A thread keeps its carrier while it initializes a class. */
  static final class Initializer {
    static {
      holding(CLASS, Thread::onSpinWait);
    }

    private Initializer() {}
  }
}
