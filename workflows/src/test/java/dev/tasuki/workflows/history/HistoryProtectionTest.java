package dev.tasuki.workflows.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.handler.InWorkflow;
import dev.tasuki.workflows.payload.TasukiData;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.sdk.v1.WorkflowMetadata;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.common.converter.RawValue;
import io.temporal.payload.context.WorkflowSerializationContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HistoryProtectionTest {
  private static final Instant NOW = Instant.parse("2026-11-22T09:00:00Z");
  private static final String SECRET = HistoryKey.newText();
  private static final HistoryKey OLD = new HistoryKey("old", SECRET, Optional.empty());
  private static final HistoryKey NEW =
      new HistoryKey("new", HistoryKey.newText(), Optional.empty());

  private Optional<PayloadStore> store = Optional.empty();

  private HistoryProtection protection(HistoryKey... keys) {
    return new HistoryProtection(
        Optional.of(new HistoryKeys(keys[0], List.of(keys), Optional.of(Instant.EPOCH))),
        store,
        InstantSource.fixed(NOW),
        (_, _) -> {});
  }

  private DataConverter data(String workflow, HistoryKey... keys) {
    return protection(keys)
        .clientOptions()
        .build()
        .getDataConverter()
        .withContext(new WorkflowSerializationContext("default", workflow));
  }

  private static String read(DataConverter data, Payload value) {
    return data.fromPayloads(
        0,
        Optional.of(Payloads.newBuilder().addPayloads(value).build()),
        String.class,
        String.class);
  }

  private static void assertUnproven(DataConverter data, Payload value) {
    assertThatThrownBy(() -> read(data, value)).isInstanceOf(UnprovenValue.class);
  }

  @Test
  void aValueCountsOnlyUnchangedAndInItsOwnWorkflow() {
    DataConverter data = data("a", OLD);
    Payload value = data.toPayload("node-1").orElseThrow();
    assertThat(read(data, value)).isEqualTo("node-1");

    assertUnproven(data("a:child", OLD), value);
    assertUnproven(
        data, value.toBuilder().setData(data.toPayload("node-2").orElseThrow().getData()).build());
    for (String name : value.getMetadataMap().keySet()) {
      assertUnproven(data, value.toBuilder().removeMetadata(name).build());
      for (String rubbish : List.of("", "null", "{}", "[", "{\"at\":7}")) {
        assertUnproven(
            data, value.toBuilder().putMetadata(name, ByteString.copyFromUtf8(rubbish)).build());
      }
    }
  }

  @Test
  void aSummaryHasAPublicFormOnlyDuringItsStart() {
    DataConverter data = data("a", OLD);
    Payloads sent =
        PublicParts.showing(
            Map.of("Refund of shop", "refund"),
            () -> data.toPayloads("Refund of shop", "a reason").orElseThrow());

    assertThat(sent.getPayloads(0).getData().toStringUtf8()).isEqualTo("\"refund\"");
    assertThat(sent.toString()).doesNotContain("Refund", "a reason");
    assertThat(read(data, sent.getPayloads(0))).isEqualTo("Refund of shop");
    assertUnproven(
        data, sent.getPayloads(0).toBuilder().setData(ByteString.copyFromUtf8("\"x\"")).build());
    assertThat(data.toPayload("Refund of shop").orElseThrow().toString()).doesNotContain("refund");
  }

  @Test
  void onlyTheFirstLineOfARunsCurrentDetailsIsReadWithoutTheKey() {
    String details = "`refund` · waiting\n\na reason\n\nand more";
    Payload ofRun = currentDetails("refund", details);

    assertThat(
            TasukiData.json()
                .fromPayload(ofRun, WorkflowMetadata.class, WorkflowMetadata.class)
                .getCurrentDetails())
        .isEqualTo("`refund` · waiting");
    assertThat(ofRun.toString()).doesNotContain("a reason");
    assertThat(protection(OLD).hidden(ofRun).orElseThrow().open().get().toString())
        .contains("a reason");
    assertThat(currentDetails("tasuki-lock", details).toString()).doesNotContain("waiting");
  }

  /** As the SDK answers the Web UI's query. */
  private Payload currentDetails(String type, String details) {
    WorkflowMetadata.Builder whole = WorkflowMetadata.newBuilder().setCurrentDetails(details);
    whole.getDefinitionBuilder().setType(type);
    Payload plain = DefaultDataConverter.STANDARD_INSTANCE.toPayload(whole.build()).orElseThrow();
    return data("a", OLD).toPayloads(new RawValue(plain)).orElseThrow().getPayloads(0);
  }

  @Test
  void ofAllFailuresOnlyTheRefusalOfAForeignStartIsReadWithoutTheKey() {
    DataConverter data = data("a", OLD);
    Function<Text, String> shown =
        why ->
            data.exceptionToFailure(InWorkflow.refusal(RunbookError.USAGE_WRONG, why)).getMessage();

    assertThat(shown.apply(Text.of("start.invalid-input")))
        .contains("cannot be started from Temporal");
    assertThat(shown.apply(Text.literal("a reason"))).isEqualTo("Encoded failure");
  }

  @Test
  void aKeyThatIsMissingOrAnotherIsFailureAndNoForgery() {
    Payload value = data("a", OLD).toPayload("x").orElseThrow();
    HistoryKey sameId = new HistoryKey("old", HistoryKey.newText(), Optional.empty());

    for (DataConverter data : List.of(TasukiData.converter(), data("a", NEW), data("a", sameId))) {
      assertThatThrownBy(() -> read(data, value))
          .hasMessageContaining(OLD.name())
          .isInstanceOfSatisfying(
              RunbookException.class,
              e -> assertThat(e.error()).isEqualTo(RunbookError.PAYLOAD_UNREACHABLE));
    }
  }

  @Test
  void aProcessReportsAKeyThatItLacksUntilNothingHasNeededItForAWhile() {
    Payload value = data("a", OLD).toPayload("x").orElseThrow();
    Instant[] now = {NOW};
    HistoryProtection keyless =
        new HistoryProtection(Optional.empty(), store, () -> now[0], (_, _) -> {});
    assertThat(keyless.checkup().look()).isEmpty();

    assertThatThrownBy(() -> read(keyless.clientOptions().build().getDataConverter(), value))
        .isInstanceOf(RunbookException.class);

    assertThat(keyless.checkup().look().getFirst().line()).contains("keys.history", OLD.name());
    now[0] = NOW.plusSeconds(3_600);
    assertThat(keyless.checkup().look()).isEmpty();
  }

  @Test
  void anEarlierKeyProvesUntilItIsRetiredAndDecryptsForEver() {
    Payload value = data("a", OLD).toPayload("x").orElseThrow();
    HistoryKey retired = new HistoryKey("old", SECRET, Optional.of(NOW));

    assertThat(read(data("a", NEW, OLD), value)).isEqualTo("x");
    assertUnproven(data("a", NEW, retired), value);
    assertThat(
            protection(NEW, retired)
                .hidden(value)
                .orElseThrow()
                .open()
                .get()
                .getData()
                .toStringUtf8())
        .isEqualTo("\"x\"");
  }

  @Test
  void ciphertextCannotBeReadInTheNameOfAnotherWorkflow() {
    Payload value = data("a", OLD).toPayload("x").orElseThrow();
    Payload relabelled =
        data("b", OLD).toPayload("y").orElseThrow().toBuilder().setData(value.getData()).build();

    assertThat(protection(OLD).hidden(relabelled)).isEmpty();
    for (Payload memo : List.of(value, relabelled)) {
      assertThatThrownBy(() -> data("b", OLD).fromPayload(memo, String.class, String.class))
          .isInstanceOf(DataConverterException.class);
    }
  }

  @Test
  void aLargeValueIsStoredEncryptedAndOnce(@TempDir Path folder) throws IOException {
    store = Optional.of(new PayloadFolder(folder));
    String large = "customer ".repeat(10_000);
    var _ = data("a", OLD).toPayload(large);
    Payload value = data("a", OLD).toPayload(large).orElseThrow();

    assertThat(value.getSerializedSize()).isLessThan(1_000);
    assertThat(read(data("a", NEW, OLD), value)).isEqualTo(large);
    try (Stream<Path> files = Files.walk(folder)) {
      assertThat(files.filter(Files::isRegularFile))
          .singleElement()
          .satisfies(file ->
              assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("customer"));
    }
  }
}
