package dev.tasuki.protocol.doctor;

import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * The alerts that workers have seen in the Alertmanager of an integration, and those of them that
 * have ended. It lies in the payload store, and so outlasts a restart. It decides only which
 * failures are listed: it starts no run and ends none.
 *
 * @param address of that Alertmanager; it is only compared
 * @param firing the episodes that are not known to have ended, also silenced ones
 * @param ended the oldest first
 */
public record ListedAlerts(String address, List<String> firing, List<String> ended) {
  public static final ListedAlerts NONE = new ListedAlerts("", List.of(), List.of());

  private static final int MOST = 10_000;

  public ListedAlerts {
    Objects.requireNonNull(address);
    firing = List.copyOf(firing);
    ended = List.copyOf(ended);
  }

  /**
   * Names one episode of an alert.
   *
   * @param alert the digest of its identity
   */
  public static String episode(String alert, Instant since) {
    return alert + " " + since.toEpochMilli();
  }

  /**
   * What is known after a further read. An alert that this Alertmanager never listed may fire in
   * another, so it never ends here.
   *
   * @param listsAll whether the Alertmanager knows all alerts that fire; asked only if one is
   *     missing
   */
  public ListedAlerts after(String from, Set<String> listed, BooleanSupplier listsAll) {
    List<String> missing =
        from.equals(address)
            ? firing.stream().filter(one -> !listed.contains(one)).toList()
            : List.of();
    Set<String> going = new TreeSet<>(listed);
    List<String> over = new ArrayList<>(ended);
    over.removeAll(listed);
    if (!missing.isEmpty() && listsAll.getAsBoolean()) {
      over.addAll(missing);
    } else {
      going.addAll(missing);
    }
    return new ListedAlerts(
        from,
        going.stream().limit(MOST).toList(),
        over.subList(Math.max(0, over.size() - MOST), over.size()));
  }

  /** {@link #NONE} if no worker has written any. */
  public static ListedAlerts read(SharedStore store, String integration) throws IOException {
    Optional<byte[]> content = store.read(file(integration));
    return content.isEmpty() ? NONE : Json.mapper().readValue(content.get(), ListedAlerts.class);
  }

  public void write(SharedStore store, String integration) throws IOException {
    store.write(file(integration), Json.write(this).getBytes(StandardCharsets.UTF_8));
  }

  private static String file(String integration) {
    return "alert-polls/" + integration + ".listed.json";
  }
}
