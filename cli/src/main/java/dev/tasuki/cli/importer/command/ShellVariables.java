package dev.tasuki.cli.importer.command;

import static dev.tasuki.cli.importer.draft.DraftStep.map;

import dev.tasuki.cli.importer.draft.Draft;
import dev.tasuki.cli.importer.draft.DraftText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Tracks the values of {@code $VARIABLES} and {@code <placeholders>} while a document is read. */
final class ShellVariables {
  private static final Pattern OF_THE_MACHINE =
      Pattern.compile("HOME|PATH|USER|PWD|SHELL|HOSTNAME|RANDOM|TMPDIR|EDITOR|UID|IFS|SECONDS");

  /** For names of parameters; the description keeps the placeholder as it was written. */
  private static final List<String> GLOSSARY =
      List.of(
          "名前空間=namespace",
          "ネームスペース=namespace",
          "ノード=node",
          "ポッド=pod",
          "クラスタ=cluster",
          "コンテナ=container",
          "デプロイメント=deployment",
          "サービス=service",
          "インスタンス=instance",
          "ボリューム=volume",
          "スナップショット=snapshot",
          "バケット=bucket",
          "リージョン=region",
          "アカウント=account",
          "ユーザ=user",
          "ロール=role",
          "グループ=group",
          "プロファイル=profile",
          "リビジョン=revision",
          "バージョン=version",
          "レプリカ=replica",
          "キー=key",
          "関数=function",
          "識別子=identifier",
          "旧=old",
          "新=new",
          "数=count",
          "名=name");

  private final Draft draft;
  private final Map<String, String> values = new HashMap<>();
  private final Set<String> inShellOnly = new HashSet<>();

  ShellVariables(Draft draft) {
    this.draft = draft;
  }

  /**
   * Empty if only the shell of a person can know it, or if it is a secret.
   *
   * @param declare whether one that nothing has set becomes a parameter also if it has small
   *     letters
   */
  Optional<String> variable(String name, boolean declare) {
    if (values.containsKey(name)) {
      return Optional.of(values.get(name));
    }
    boolean own = !declare && !name.equals(name.toUpperCase(Locale.ROOT));
    return own || inShellOnly.contains(name) || OF_THE_MACHINE.matcher(name).matches()
        ? Optional.empty()
        : parameter(name, "$" + name);
  }

  Optional<String> placeholder(String written, String meant) {
    return DraftText.namesSecret(written)
        ? Optional.empty()
        : parameter(meant, "<" + written + ">");
  }

  private Optional<String> parameter(String name, String written) {
    if (DraftText.namesSecret(name)) {
      return Optional.empty();
    }
    String wanted = name;
    for (String pair : GLOSSARY) {
      int sign = pair.indexOf('=');
      wanted = wanted.replace(pair.substring(0, sign), " " + pair.substring(sign + 1) + " ");
    }
    String identity = name.toLowerCase(Locale.ROOT).replaceAll("[-_\\s]", "");
    return Optional.of(
        draft
            .parameters()
            .declare(identity, wanted, map("type", "string", "description", written)));
  }

  /** A constant becomes the default of a parameter; each further one that of another. */
  void assign(String name, String value) {
    String bound = value;
    if (DraftText.isConstant(value) && !value.isEmpty()) {
      Map<String, Object> definition =
          map("type", "string", "description", "$" + name, "default", value);
      bound = draft.parameters().declare(name + "=" + value, name, definition);
    }
    values.put(name, bound);
  }

  void setInShell(String name) {
    values.remove(name);
    inShellOnly.add(name);
  }
}
