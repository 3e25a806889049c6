package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.cli.importer.DraftIds;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.values.json.Json;
import java.text.Normalizer;

/** Derives the id of a draft from its job alone, so that a job in another file can name it. */
final class JobIds {
  private JobIds() {}

  /** The group and the name of a job or of a reference; empty if it has no name. */
  static String fullName(JobFields job) {
    String name = job.peek("name").strip();
    String group = job.peek("group").strip().replaceAll("^/+|/+$", "");
    return group.isEmpty() || name.isEmpty() ? name : group + "/" + name;
  }

  /**
   * A name that is too long or is not in Latin letters gets a digest. A job never takes the id of a
   * shipped runbook, which it would replace.
   */
  static String of(String fullName) {
    String plain = Normalizer.normalize(fullName, Normalizer.Form.NFD).replaceAll("\\p{M}", "");
    String id = DraftIds.ofFile(plain + ".job");
    if (id.length() < DraftIds.LONGEST - 1 && plain.matches("\\p{Alpha}\\p{ASCII}*")) {
      return ShippedFiles.folders().containsKey(id) ? id + "-job" : id;
    }
    return withDigest(id, fullName);
  }

  static String withDigest(String id, String identity) {
    String digest = Json.digest(identity);
    String start = id.substring(0, Math.min(id.length(), DraftIds.LONGEST - 7));
    return start.replaceFirst("-$", "") + "-" + digest.substring(digest.length() - 6);
  }
}
