package dev.tasuki.journal.store;

import com.google.common.base.Suppliers;
import dev.tasuki.configuration.EvidenceSettings;
import dev.tasuki.configuration.FailoverSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.PayloadCheckup;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.MovingStore;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.signature.HistoryKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Opens the payload store that a tasuki.yml names: a folder, a bucket, both, or none. */
public final class PayloadStores implements AutoCloseable {
  private final Optional<Path> folder;
  private final Optional<PayloadBucket> bucket;
  private final Supplier<Optional<HistoryKeys>> keys;

  private PayloadStores(
      Optional<Path> folder, Optional<PayloadBucket> bucket, Supplier<Optional<HistoryKeys>> keys) {
    this.keys = keys;
    this.folder = folder;
    this.bucket = bucket;
  }

  /** Connects on first use. */
  public static PayloadStores of(TasukiConfiguration configuration, Secrets secrets) {
    return of(configuration.evidence(), configuration, secrets);
  }

  /** The store that both sides of a failover consult. It has no place if none is configured. */
  public static PayloadStores ofWitness(TasukiConfiguration configuration, Secrets secrets) {
    return of(
        configuration.failover().flatMap(FailoverSettings::witness).orElse(EvidenceSettings.NONE),
        configuration,
        secrets);
  }

  private static PayloadStores of(
      EvidenceSettings at, TasukiConfiguration configuration, Secrets secrets) {
    return new PayloadStores(
        at.folder(),
        at.s3()
            .map(s3 ->
                new PayloadBucket(s3, secrets, Outbound.of(configuration.outbound(), secrets))),
        Suppliers.memoize(() -> configuration.keys().history().map(it -> it.resolve(secrets))));
  }

  /** Absent where none is configured. */
  public Optional<SharedStore> store() {
    Optional<SharedStore> files = folder.map(PayloadFolder::new);
    if (bucket.isEmpty()) {
      return files;
    }
    return Optional.of(files.isEmpty() ? bucket.get() : new MovingStore(files.get(), bucket.get()));
  }

  /** The same, for a caller that needs only payloads. */
  public Optional<PayloadStore> payloads() {
    return store().map(PayloadStore.class::cast);
  }

  /** The files of runs in that store. */
  public FileStore files() {
    return new FileStore(store(), keys);
  }

  /** One for each place. */
  public List<Checkup> checkups(Locale language) {
    List<Checkup> all = new ArrayList<>();
    folder.ifPresent(at -> all.add(new PayloadCheckup(at, language)));
    bucket.ifPresent(s3 -> all.add(new BucketCheckup(s3, InstantSource.system(), language)));
    return all;
  }

  /** Copies to the bucket what only the folder has; absent unless both are configured. */
  public Optional<PayloadCopy.Result> copyToBucket() throws IOException {
    return folder.isPresent() && bucket.isPresent()
        ? Optional.of(new PayloadCopy(folder.get(), bucket.get()).run())
        : Optional.empty();
  }

  @Override
  public void close() {
    bucket.ifPresent(PayloadBucket::close);
  }
}
