package dev.tasuki.runs.file;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * A file that a run was given, or that one of its scripts has returned.
 *
 * @param id names it among the files of its run
 * @param step the path of the script's step; empty for a parameter
 * @param place the host, pod or Job of that script; empty for a parameter
 * @param field the name of the output or the parameter
 * @param size in bytes
 * @param secret if so, it cannot be downloaded, and is deleted when its run ends
 */
public record RunFile(
    String id,
    String step,
    String place,
    String field,
    String name,
    long size,
    String digest,
    boolean secret) {

  /** The files that these parameters name, whoever they belong to. */
  public static List<RunFile> among(SortedMap<String, Object> parameters) {
    List<RunFile> files = new ArrayList<>();
    parameters.forEach((name, value) ->
        FileReference.parse(value).ifPresent(file -> files.add(ofOutput("", "", name, file))));
    return files;
  }

  /** A step that runs again returns its file under the same id. */
  public static RunFile ofOutput(String step, String place, String output, FileReference file) {
    return new RunFile(
        FileStore.key(step, output),
        step,
        place,
        output,
        file.name(),
        file.size(),
        file.digest(),
        file.secret());
  }

  @JsonIgnore
  public FileReference reference() {
    return new FileReference(name, size, digest);
  }

  /** Whether it is the whole text of a preview, and its digest has these hexadecimal digits. */
  public boolean isPreview(String digits) {
    return field.equals("whole") && digest.equals("sha256:" + digits);
  }

  /** Where it comes from. */
  public Text origin() {
    return step.isEmpty()
        ? Text.of("attachment.origin.parameter", field)
        : Text.of("attachment.origin.output", field, step, place);
  }
}
