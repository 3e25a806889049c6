package dev.tasuki.activities.kubernetes.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.kubernetes.access.FakeCluster;
import dev.tasuki.catalogue.kubernetes.Kind;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OneObjectTest {
  @Test
  void whatWentAwayJustBeforeItsDeletionIsNoFailureAndNoChange() throws IOException {
    try (FakeCluster cluster = new FakeCluster()) {
      OneObject gone =
          new OneObject(
              cluster,
              new RecordingAttempt(Calls.of("name", "gone")),
              ObjectPlace.of(Kind.POD, "shop", "gone"));

      assertThat(gone.deleteAnyVersion("uid", "Background", Optional.empty())).isFalse();
      assertThat(cluster.requests()).extracting(FakeCluster.Request::method).contains("DELETE");
    }
  }
}
