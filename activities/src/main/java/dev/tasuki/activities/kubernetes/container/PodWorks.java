package dev.tasuki.activities.kubernetes.container;

import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.Written;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.payload.PayloadStoreException;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The images and commands that this worker may run in clusters, and the store for their output.
 *
 * @param store absent if none is configured; only the tail of the output is then kept
 */
public record PodWorks(PodWork allowed, Optional<PayloadStore> store) {
  /** What is read of anything that writes, at most. */
  static final int MOST_BYTES = 1024 * 1024;

  static final int TAIL_BYTES = 16 * 1024;

  /** Nothing may be run. */
  public static final PodWorks NONE = new PodWorks(PodWork.NONE, Optional.empty());

  /**
   * The image, if it may be run there.
   *
   * @throws RunbookException {@code NOT_LISTED}
   */
  PodWork.Image image(String name, String namespace) {
    PodWork.Image image = allowed.images().get(name);
    if (image == null) {
      throw unknown("image", name, allowed.images().keySet());
    }
    if (!image.in(namespace)) {
      throw notIn("image", name, namespace, image.namespaces());
    }
    return image;
  }

  /** The same, if it may also be put into a pod that runs. */
  PodWork.Image debugImage(String name, String namespace) {
    PodWork.Image image = image(name, namespace);
    if (!image.debug()) {
      throw refused(Text.of("debug.not-allowed", name));
    }
    return image;
  }

  /**
   * What is run in a container: the command with its arguments, if it may be run there.
   *
   * @throws RunbookException {@code NOT_LISTED}
   */
  PodWork.Command command(String name, List<String> args, String namespace) {
    PodWork.Command command = allowed.commands().get(name);
    if (command == null) {
      throw unknown("command", name, allowed.commands().keySet());
    }
    if (!command.in(namespace)) {
      throw notIn("command", name, namespace, command.namespaces());
    }
    if (!command.fits(args)) {
      throw refused(Text.of("command.arguments", args, name, command.patterns()));
    }
    return command;
  }

  private static RunbookException unknown(String what, String name, Collection<String> known) {
    return refused(
        Text.of(
            "pod.unlisted",
            what,
            name,
            known.isEmpty() ? Text.of("fact.none") : String.join(", ", known)));
  }

  private static RunbookException notIn(
      String what, String name, String namespace, List<String> namespaces) {
    return refused(
        Text.of(
            "pod.namespace",
            what,
            name,
            namespace,
            namespaces.isEmpty()
                ? Text.of("namespaces.all-but-system")
                : String.join(", ", namespaces)));
  }

  static RunbookException refused(Text why) {
    return new RunbookException(RunbookError.NOT_LISTED, Text.of("pod.nothing-run", why));
  }

  /**
   * What was written, masked: its end, and the whole in the store.
   *
   * @param cut whether more was written than this
   */
  Written kept(String text, boolean cut) {
    return kept(text, cut, TAIL_BYTES);
  }

  /**
   * The same.
   *
   * @param tailBytes how much of its end is kept here, at most 16 KiB
   */
  Written kept(String text, boolean cut, int tailBytes) {
    String masked = Masks.overLog(text);
    byte[] bytes = masked.getBytes(StandardCharsets.UTF_8);
    String tail = tail(bytes, tailBytes);
    String stored = "";
    String missing = "";
    if (bytes.length > tailBytes && store.isPresent()) {
      try {
        stored = store.get().put(bytes);
      } catch (PayloadStoreException e) {
        // It has run, and is not to run again because its words were lost.
        missing =
            FlatFields.text("the whole could not be stored: " + e.getMessage(), FlatFields.TEXT);
      }
    }
    boolean whole = !cut && bytes.length <= tailBytes;
    return new Written(
        whole ? tail : AlterationLog.altered(tail, Alteration.Kind.SHORTENED),
        bytes.length,
        cut,
        stored,
        missing);
  }

  /** Nothing was read, and why. */
  static Written missing(String why) {
    return new Written("", 0, false, "", FlatFields.text(why, FlatFields.TEXT));
  }

  private static String tail(byte[] bytes, int most) {
    int from = Math.max(0, bytes.length - most);
    // Not from within a character.
    while (from < bytes.length && from > 0 && (bytes[from] & 0xC0) == 0x80) {
      from++;
    }
    return new String(bytes, from, bytes.length - from, StandardCharsets.UTF_8);
  }
}
