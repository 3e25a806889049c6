package dev.tasuki.starter.run.listing;

import static io.grpc.Status.Code.INVALID_ARGUMENT;

import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.namespace.NamespaceAttributes;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunTags;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * By what runs can be searched in the namespace. Attributes come and go while starters run, and
 * Temporal refuses what names an unknown one: it is asked which there are at the first need, once a
 * minute after that, and when it has refused something. Thread-safe.
 */
public final class SearchableNamespace {
  private static final Logger LOG = LoggerFactory.getLogger(SearchableNamespace.class);
  private static final long FRESH = Duration.ofMinutes(1).toNanos();

  private static final NamespaceAttributes NOTHING = new NamespaceAttributes(new TreeMap<>());

  /** The search attributes that are assumed if the server does not report them. */
  private static final NamespaceAttributes AS_SET_UP =
      new NamespaceAttributes(
          new TreeMap<>(
              Arrays.stream(RunAttribute.values())
                  .collect(Collectors.toMap(RunAttribute::word, NamespaceAttributes::typeOf))));

  private final Supplier<NamespaceAttributes> server;
  private final LongSupplier nanos;
  private NamespaceAttributes known = AS_SET_UP;
  private Optional<Long> asked = Optional.empty();

  /**
   * Asks nothing yet.
   *
   * @param server throws {@link StatusRuntimeException} where it does not say
   * @param nanos as {@link System#nanoTime} counts them
   */
  public SearchableNamespace(Supplier<NamespaceAttributes> server, LongSupplier nanos) {
    this.server = server;
    this.nanos = nanos;
  }

  /**
   * What Temporal says to something that names attributes of the namespace. Where it refuses that,
   * it is asked again with those that it has by now; if it still says that it has the same, with
   * none: its parts learn of a new attribute one after the other.
   */
  public <T> T ask(Function<NamespaceAttributes, T> question) {
    NamespaceAttributes before = attributes();
    try {
      return question.apply(before);
    } catch (RunbookException e) {
      if (TemporalFailures.status(e).filter(code -> code == INVALID_ARGUMENT).isEmpty()
          || before.equals(NOTHING)) {
        throw e;
      }
      LOG.info("Temporal refused search attributes that it had: {}", e.getMessage());
      NamespaceAttributes now = refresh(NOTHING);
      return question.apply(now.equals(before) ? NOTHING : now);
    }
  }

  /** The attributes without which it cannot be searched for runs of a state or target. */
  List<String> missing() {
    NamespaceAttributes found = attributes();
    return hasFormer(found) ? List.of() : found.missing().stream().map(RunAttribute::word).toList();
  }

  /**
   * By what a run that begins now is found for its whole life; absent where that is {@link
   * RunAttributes}, since an older release has set up the namespace and nobody has since.
   */
  public static Optional<RunTags> tags(
      NamespaceAttributes found, RunbookDefinition runbook, StartRecord start, String severity) {
    boolean searchable = found.has(RunTags.KEY);
    return searchable || !hasFormer(found)
        ? Optional.of(RunTags.of(searchable, runbook, start, severity))
        : Optional.empty();
  }

  private static boolean hasFormer(NamespaceAttributes found) {
    return RunAttributes.ALL.stream().allMatch(found::has);
  }

  private synchronized NamespaceAttributes attributes() {
    return asked.filter(at -> nanos.getAsLong() - at < FRESH).isPresent()
        ? known
        : refresh(AS_SET_UP);
  }

  private synchronized NamespaceAttributes refresh(NamespaceAttributes unsaid) {
    try {
      known = server.get();
    } catch (StatusRuntimeException e) {
      Status.Code code = e.getStatus().getCode();
      LOG.warn("Temporal does not say which search attributes it has: {}", code);
      known =
          switch (code) {
            case PERMISSION_DENIED, UNAUTHENTICATED, UNIMPLEMENTED -> unsaid;
            default -> known;
          };
    }
    asked = Optional.of(nanos.getAsLong());
    return known;
  }
}
