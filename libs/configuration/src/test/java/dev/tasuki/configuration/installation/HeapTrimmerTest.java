package dev.tasuki.configuration.installation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class HeapTrimmerTest {
  private long live = 100;
  private long heap = 150;
  private int collections;
  private final HeapTrimmer trimmer =
      new HeapTrimmer(
          () -> heap,
          () -> {
            heap = live;
            collections++;
          });

  @Test
  void garbageThatTricklesInDoesNotPileUp() {
    for (int round = 0; round < 500; round++) {
      heap++;
      trimmer.trimIfGrown();
      assertThat(heap).isLessThanOrEqualTo(110);
    }
    assertThat(collections).isLessThan(50);
  }

  @Test
  void aHeapThatIsNeededIsCollectedOnce() {
    trimmer.trimIfGrown();
    live = 300;
    heap = 300;
    trimmer.trimIfGrown();
    trimmer.trimIfGrown();
    assertThat(collections).isEqualTo(2);
  }
}
