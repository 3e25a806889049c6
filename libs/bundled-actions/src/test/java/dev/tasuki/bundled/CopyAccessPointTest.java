package dev.tasuki.bundled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.bundled.CopyAccessPoint.Input;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Refusal;
import dev.tasuki.sdk.testing.Interruptions;
import dev.tasuki.sdk.testing.TestContext;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Uses only the SDK's test kit. {@code InterruptedAwsActionsIT} runs it on the real AWS SDK. */
final class CopyAccessPointTest {

  private static final Map<String, ?> WITHOUT_USER = Map.of("fileSystemId", "fs-0123abcd");
  private static final Map<String, ?> AS_ROOT =
      Map.of("fileSystemId", "fs-0123abcd", "posixUser", Map.of("uid", 0, "gid", 0));

  private final FakeEfs efs = new FakeEfs();
  private final TestContext context = new TestContext().withAws(efs);
  private final CopyAccessPoint action = new CopyAccessPoint();

  @Test
  void oneCopyIsMadeWhereverTheChangeIsInterrupted() {
    Interruptions.of(CopyAccessPoint::new, new Input(efs.add(AS_ROOT), "/restored"))
        .context(context)
        .reset(efs::keepOnlyFirst)
        .state(() -> efs.all("accessPointId"))
        .verify();
  }

  @Test
  void approversReadTheUserInBothLanguages() {
    Preview preview = action.preview(new Input(efs.add(AS_ROOT), "/restored"), context);

    assertThat(preview.facts()).isEqualTo(Map.of("user", "0:0"));
    assertThat(preview.effects())
        .containsExactly(
            "creates an access point for /restored of fs-0123abcd, whose clients work as 0:0");
    assertThat(preview.effectsJa())
        .containsExactly("fs-0123abcd の /restored にアクセスポイントを作成します。クライアントは 0:0 としてアクセスします");
  }

  @Test
  void theCopyOfAnAccessPointWithoutAUserDoesNotBecomeRoot() {
    Input input = new Input(efs.add(WITHOUT_USER), "/restored");

    assertThat(action.preview(input, context).facts()).isEqualTo(Map.of("user", ""));
    action.apply(input, context);
    assertThat(efs.all("posixUser")).hasSize(2).allMatch(Json::isNull);
  }

  @Test
  void nothingIsCreatedIfAnEarlierCopyMayBeBeyondTheList() {
    Input input = new Input(efs.add(WITHOUT_USER), "/restored");
    IntStream.range(0, 10_000).forEach(_ -> efs.add(WITHOUT_USER));

    assertThatThrownBy(() -> action.apply(input, context)).isInstanceOf(Refusal.class);
    assertThat(efs.all("clientToken")).allMatch(Json::isNull);
  }
}
