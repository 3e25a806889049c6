package dev.tasuki.activities.gitops.compare;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fields that differ between two renderings, without those that differ at each rendering, such
 * as a time or a generated password, and without checksums and hashes of other fields.
 */
public record RenderedDifference(
    RenderedObjects before, RenderedObjects after, List<ObjectField> fields) {
  public RenderedDifference {
    fields = List.copyOf(fields);
  }

  /**
   * Of the application itself.
   *
   * @param expected fields that are known to be stable; if only they differ, nothing is rendered
   */
  public static RenderedDifference of(
      RenderedApplication application,
      RenderedState before,
      RenderedState after,
      Set<ObjectField> expected)
      throws NotRendered {
    List<ObjectField> fields = new ArrayList<>(raw(before.manifests(), after.manifests()).fields());
    if (!fields.stream().allMatch(field -> expected.stream().anyMatch(field::isSame))) {
      // Both may come from the cache, and a time shows only in the older of two renderings.
      for (RenderedState side : List.of(before, after)) {
        fields.removeAll(side.manifests().differing(application.again(side.state()).manifests()));
      }
    }
    return new RenderedDifference(before.manifests(), after.manifests(), fields);
  }

  /** With the fields that differ at each rendering. */
  public static RenderedDifference raw(RenderedObjects before, RenderedObjects after) {
    return new RenderedDifference(
        before,
        after,
        before.differing(after).stream()
            .filter(field ->
                field.path().isEmpty() || !field.isDerived(before.value(field), after.value(field)))
            .toList());
  }

  public String digest() {
    return Json.digest(
        fields.stream()
            .map(field ->
                Json.write(
                    List.of(
                        field.namespace(),
                        field.object(),
                        field.path(),
                        content(before, field),
                        content(after, field))))
            .sorted()
            .toList());
  }

  /** Such as {@code containers.api.image from api:1.4 to api:1.5}, without secrets. */
  public Text change(ObjectField field) {
    // Once they are cut short, two long texts would look the same.
    return Stream.of(before, after).anyMatch(side -> side.value(field).strip().contains("\n"))
        ? Text.literal(field.shown())
        : Text.of("trace.from-to", field.shown(), before.shown(field), after.shown(field));
  }

  /** One line of an approval request. */
  public Text line(ObjectField field) {
    String object = OutsideText.line(field.object(), 200);
    if (field.path().isEmpty()) {
      return after.has(field) ? Text.of("proof.adds", object) : Text.of("proof.removes", object);
    }
    return Text.of("proof.changes", object, change(field));
  }

  /** Of an object that comes or goes, only that: its other fields may be random. */
  private static String content(RenderedObjects side, ObjectField field) {
    return field.path().isEmpty() ? String.valueOf(side.has(field)) : side.value(field);
  }
}
