package dev.tasuki.workflows.history;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.handler.OutsideCancellations;
import dev.tasuki.workflows.payload.TasukiData;
import io.temporal.api.common.v1.Payload;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.interceptors.WorkerInterceptor;
import io.temporal.common.interceptors.WorkflowClientInterceptor;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** How one starter or worker writes to Temporal and reads from it. Thread-safe. */
public final class HistoryProtection {
  private final Optional<PayloadProofs> proofs;
  private final DataConverter converter;
  private final UnknownKeys unknown;

  /**
   * For one process.
   *
   * @param keys absent where none are configured: then nothing is proven, refused or encrypted
   * @param refusals is told the workflow id and what was refused there; it must not block
   */
  public HistoryProtection(
      Optional<HistoryKeys> keys,
      Optional<PayloadStore> store,
      InstantSource clock,
      BiConsumer<String, RunbookException> refusals) {
    UnknownKeys met = new UnknownKeys(clock);
    this.unknown = met;
    this.proofs = keys.map(all -> new PayloadProofs(all, store, clock, refusals, met));
    this.converter =
        proofs
            .<DataConverter>map(by -> new ProvenData(by, ""))
            .orElseGet(() -> TasukiData.converter(store, met::met));
  }

  /**
   * As tasuki.yml says.
   *
   * @throws RunbookException {@code KEY_UNUSABLE}, {@code SECRET_UNRESOLVED}
   */
  public static HistoryProtection of(
      TasukiConfiguration configuration,
      Secrets secrets,
      Optional<PayloadStore> store,
      BiConsumer<String, RunbookException> refusals) {
    return new HistoryProtection(
        configuration.keys().history().map(keys -> keys.resolve(secrets)),
        store,
        InstantSource.system(),
        refusals);
  }

  /** For health: whether this process has lately needed a history key that it lacks. */
  public Checkup checkup() {
    return unknown;
  }

  /** What every client begins with. */
  public WorkflowClientOptions.Builder clientOptions() {
    return WorkflowClientOptions.newBuilder()
        .setDataConverter(converter)
        .setInterceptors(
            proofs.map(by -> new SignalProofs(by).ofClients()).stream()
                .toArray(WorkflowClientInterceptor[]::new));
  }

  /** What every factory of workers needs, besides such a client. */
  public WorkerInterceptor[] workerInterceptors() {
    return Stream.concat(
            proofs.map(SignalProofs::new).stream(), Stream.of(new OutsideCancellations()))
        .toArray(WorkerInterceptor[]::new);
  }

  /**
   * A proven value that Temporal's own tools cannot show: it is encrypted, or in the payload store.
   *
   * @param workflow id of the workflow that it was written for
   * @param open gives it in clear text
   */
  public record Hidden(String workflow, Supplier<Payload> open) {}

  /**
   * Empty for a value that can be read as it is, or that nothing proves.
   *
   * @throws RunbookException {@code PAYLOAD_UNREACHABLE} when its key is not known here
   */
  public Optional<Hidden> hidden(Payload value) {
    return proofs
        .filter(_ -> TasukiData.isHidden(value))
        .flatMap(by ->
            by.label(value)
                .map(label ->
                    new Hidden(
                        label.workflow(),
                        () -> by.reader(_ -> {}).decode(List.of(value)).getFirst())));
  }
}
