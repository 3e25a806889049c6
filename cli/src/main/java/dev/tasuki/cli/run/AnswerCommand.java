package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.parts.OpenForm;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "answer", description = "Fills in a form that a run is waiting for.")
public final class AnswerCommand extends OneRunCommand {

  @Parameters(index = "1", paramLabel = "STEP", description = "Path of the step that has the form.")
  String step = "";

  @Parameters(
      index = "2..*",
      arity = "0..*",
      paramLabel = "FIELD=VALUE",
      description = "A form field. Separate list items with commas.")
  List<String> fields = List.of();

  @Option(names = "--checked", description = "Confirms that every item of the checklist is done.")
  boolean checked;

  @Override
  public ExitCode execute() {
    SortedMap<String, Object> values = values(fields);
    Api api = api();
    RunPage page = page(api);
    OpenForm form = form(page);
    List<Integer> ticked =
        checked ? IntStream.rangeClosed(1, form.checklist().size()).boxed().toList() : List.of();
    AnswerRequest request =
        new AnswerRequest(
            form.path(), form.revision(), values, ticked, UUID.randomUUID().toString());
    return order(api, "runs/" + Api.encoded(page.view().id()) + "/answers", request);
  }

  private OpenForm form(RunPage page) {
    List<OpenForm> open = page.view().open().forms();
    return open.stream()
        .filter(form -> form.path().equals(step))
        .findFirst()
        .orElseThrow(() ->
            new CliException(
                ExitCode.NO,
                text(
                    "cli.answer.not",
                    step,
                    open.isEmpty()
                        ? "-"
                        : String.join(", ", open.stream().map(OpenForm::path).toList()))));
  }
}
