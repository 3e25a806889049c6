package dev.tasuki.starter.console.form;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.parameter.FileBounds;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.file.FileUploads;
import dev.tasuki.values.type.FileReference;
import io.micronaut.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file fields of one posted start form. A chosen file is stored at once, and the parameter's
 * field holds its reference from then on, through the plan and back to the form.
 */
public final class FileInputs {
  public static final String TYPE = "file";

  /** Before the name of a parameter's field, it names the field in which a new file is chosen. */
  public static final String CHOSEN = "chosen.";

  private final FileUploads uploads;
  private final HttpRequest<?> request;
  private final byte[] body;
  private final Map<String, String> references = new TreeMap<>();

  public FileInputs(FileUploads uploads, HttpRequest<?> request, byte[] body) {
    this.uploads = uploads;
    this.request = request;
    this.body = body;
  }

  /** The inputs of these parameters, with an upload for each that takes a file. */
  public static List<Input> among(List<Input> inputs, List<Parameter> parameters, PageWords words) {
    return inputs.stream()
        .map(input ->
            parameters.stream()
                .filter(it -> it.asksForFile() && it.name().equals(input.label()))
                .findFirst()
                .map(parameter -> upload(input, parameter, words))
                .orElse(input))
        .toList();
  }

  private static Input upload(Input input, Parameter parameter, PageWords words) {
    long most = FileBounds.most(parameter);
    String limit =
        most == FileReference.MOST_BYTES
            ? words.text("web.file.most-mib", FileReference.MOST_MIB)
            : words.text("web.file.most-bytes", most);
    return Input.of(TYPE, input.name(), input.label())
        .requiredIf(input.required())
        .holding(input.value())
        .withHint(
            Stream.of(
                    parameter.description().stream(),
                    Stream.of(limit),
                    parameter.pattern().map(it -> words.text("web.file.pattern", it)).stream())
                .flatMap(parts -> parts)
                .collect(Collectors.joining(" · ")));
  }

  /** Stores the chosen files. Only a visit that has passed the form's checks gets here. */
  public Visit store(Visit visit) {
    for (PostedForm.ChosenFile file : PostedForm.of(request, body).files()) {
      if (file.field().startsWith(CHOSEN)) {
        references.put(
            file.field().substring(CHOSEN.length()),
            uploads.take(visit.person(), file.name(), file::content).written());
      }
    }
    return withStored(visit);
  }

  /** The visit as if the references of the files that are stored so far had been posted. */
  public Visit withStored(Visit visit) {
    TreeMap<String, String> values = new TreeMap<>(visit.form().values());
    values.putAll(references);
    return visit.posting(new FormValues(values));
  }
}
