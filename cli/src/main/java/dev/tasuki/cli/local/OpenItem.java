package dev.tasuki.cli.local;

import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;

/** Something for which a run waits for its user. */
sealed interface OpenItem {
  String DENY = "deny";
  String DONE = WayOn.DONE.word();

  RunView run();

  String path();

  /** Names this very request, in hexadecimal. A step that is held again has another. */
  String digest();

  /** The words that answer it, apart from an approval and an abort. */
  List<String> words();

  default String digits() {
    return digest().substring(0, 12);
  }

  static List<OpenItem> of(RunView run) {
    List<OpenItem> all = new ArrayList<>();
    if (!run.state().ended()) {
      run.open().held().forEach(held -> all.add(new Held(run, held)));
      run.open().forms().forEach(form -> all.add(new Form(run, form)));
      run.open().approvals().forEach(request -> all.add(new Gate(run, request)));
    }
    return all;
  }

  private static String digestOf(RunView run, String kind, String path, int revision) {
    return hex(Json.digest(List.of(run.start().firstRunId(), kind, path, revision)));
  }

  private static String hex(String digest) {
    return digest.substring(digest.indexOf(':') + 1);
  }

  /** An approval request. */
  record Gate(RunView run, OpenApproval request) implements OpenItem {
    @Override
    public String path() {
      return request.gate();
    }

    @Override
    public String digest() {
      return hex(request.digest());
    }

    @Override
    public List<String> words() {
      return List.of(DENY);
    }
  }

  /** A form, or a task to do by hand. */
  record Form(RunView run, OpenForm form) implements OpenItem {
    @Override
    public String path() {
      return form.path();
    }

    @Override
    public String digest() {
      return digestOf(run, "form", form.path(), form.revision());
    }

    @Override
    public List<String> words() {
      return List.of(DONE);
    }
  }

  /** A held step. */
  record Held(RunView run, HeldStep step) implements OpenItem {
    @Override
    public String path() {
      return step.path();
    }

    @Override
    public String digest() {
      return digestOf(run, "held", step.path(), step.revision());
    }

    @Override
    public List<String> words() {
      return step.ways().stream().filter(way -> way != WayOn.ABORT).map(WayOn::word).toList();
    }
  }
}
