package dev.tasuki.activities.kubernetes.control;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.view.FieldOwners;
import dev.tasuki.activities.kubernetes.view.KeyedLists;
import dev.tasuki.activities.kubernetes.view.KeyedLists.NewEntry;
import dev.tasuki.activities.kubernetes.view.ManagingTools;
import dev.tasuki.activities.kubernetes.view.ObjectDifferences;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Says how a change makes an object differ from Helm's record in a way that Helm 3 does not repair.
 *
 * <p>Helm 3 removes only the list entries that its record has. One that Tasuki has added, or given
 * another key, therefore stays beside those of the next release. No change of the object prevents
 * that, and the record is a Secret, which Tasuki neither reads nor writes.
 */
public final class HelmRecord {
  private static final String RELEASE = "/metadata/annotations/meta.helm.sh~1release-name";
  private static final int MOST_REKEYED = 3;
  private static final int MOST_ADDED = 20;
  private static final int MOST_NAMED = 3;
  private static final int LONGEST_KEY = 253;

  private final JsonNode before;
  private final String release;
  private final String object;

  private HelmRecord(JsonNode before) {
    this.before = before;
    this.release = ObjectDifferences.plain(before.at(RELEASE).asText(), 53);
    this.object = before.path("kind").asText() + "/" + before.at("/metadata/name").asText();
  }

  /**
   * Each difference, followed by the command that goes with it.
   *
   * @param changed the object after the change; asked for only if it can differ in that way
   */
  public static List<Text> advice(HasMetadata found, Supplier<? extends HasMetadata> changed) {
    JsonNode before = Json.mapper().valueToTree(found);
    if (before.at(RELEASE).isMissingNode()
        || !KeyedLists.areIn(before)
        || ManagingTools.deployer(found).tool().equals("argocd")) {
      return List.of();
    }
    JsonNode after = Json.mapper().valueToTree(changed.get());
    return new HelmRecord(before).advice(KeyedLists.newEntries(before, after));
  }

  private List<Text> advice(List<NewEntry> all) {
    List<NewEntry> usable = all.stream().filter(HelmRecord::fitsInACommand).toList();
    List<NewEntry> rekeyed =
        usable.stream().filter(entry -> entry.former().isPresent()).limit(MOST_REKEYED).toList();
    List<NewEntry> added =
        usable.stream().filter(entry -> entry.former().isEmpty()).limit(MOST_ADDED).toList();
    List<Text> lines = new ArrayList<>();
    rekeyed.forEach(entry -> lines.addAll(ofRekeyed(entry, entry.former().orElseThrow())));
    if (!added.isEmpty()) {
      List<String> names = ShortList.of(added.stream().map(NewEntry::shown).toList(), MOST_NAMED);
      lines.add(Text.of("helm.added", object, String.join(", ", names), release));
      lines.add(Text.literal(PatchCommands.removing(before, added)));
    }
    int more = all.size() - rekeyed.size() - added.size();
    if (more > 0) {
      lines.add(Text.of("helm.more-entries", object, more, release));
    }
    return lines;
  }

  private static boolean fitsInACommand(NewEntry entry) {
    return Stream.concat(
            entry.path().stream().map(KeyedLists.Item::value),
            entry.former().stream().map(KeyedLists.Key::value))
        .allMatch(value -> value.asText().length() <= LONGEST_KEY);
  }

  /** If Helm did not write the former key, the change may as well restore what the record has. */
  private List<Text> ofRekeyed(NewEntry entry, KeyedLists.Key former) {
    if (Collections.disjoint(
        FieldOwners.naming(before, former.pointer()), FieldOwners.naming(before, RELEASE))) {
      return List.of(
          Text.of("helm.rekeyed-unknown", object, entry.shown(), release, PatchCommands.BLANK),
          Text.literal(PatchCommands.settingBlank(before, entry.key())));
    }
    return List.of(
        Text.of("helm.rekeyed", object, entry.shown(), release, shown(former), shown(entry.key())),
        Text.literal(PatchCommands.setting(before, entry.key(), former.value())));
  }

  private static String shown(KeyedLists.Key key) {
    return ObjectDifferences.plain(key.value().asText(), 63);
  }
}
