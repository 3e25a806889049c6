package dev.tasuki.cli.importer.draft;

import java.util.regex.Pattern;

/** English and Japanese patterns that classify the prose around a command. */
public enum ProseWords {
  /** Of a heading: its steps are not for every run. */
  OPTIONAL_SECTION(
      "^\\P{L}*(if|when|in\\scase|option|optional|alternative(ly)?|case)\\b|\\(optional\\)|\\broll(ing)?[-\\s]?back\\b"
          + "|\\b(revert|undo|back-?out)\\b|場合|切り?戻し|ロールバック|任意|元に戻"),
  /** Of a heading: it says what to do, also without a command. */
  WORK_SECTION(
      "\\b(mitigation|remediation|resolution|diagnosis|procedure|steps|fix)\\b|対応|対処|手順|復旧|作業"),
  /** Of a heading: a numbered list in it is no list of steps. */
  BACKGROUND_SECTION(
      "\\b(meaning|impact|references?|causes?|background|overview|contents|history|links|authors?)\\b"
          + "|概要|影響|参考|原因|目次|背景|履歴"),
  CONDITION("\\b(if|unless|only|otherwise|alternatively|optionally)\\b|場合|なら[、ば]|たら|れば|必要に応じ|または"),
  /** Of a label: a condition so plain that a responder is asked. */
  ONLY_IF(
      "\\b(if|unless|in\\scase|optional(ly)?|last\\sresort|(when|as)\\s(needed|necessary))\\b"
          + "|場合|なら[、ば]|ないとき|ければ|あれば|必要(なら|に応じ|時)|最終手段|最後の手段|任意"),
  OPTION(ProseWords.OPTION_WORD + "(?:[0-9０-９]+|(?-i:[A-ZＡ-Ｚ])|[①-⑳])(?![a-z])"),
  FIRST_OPTION(ProseWords.OPTION_WORD + "[1１AＡ①](?![0-9a-z])"),
  INSTEAD(
      "^\\P{L}*(?:(?:or|alternative(?:ly)?|otherwise|else|instead|another\\s(?:way|option))\\b"
          + "|または|又は|もしくは|あるいは|代わりに|代替|別の方法|そうでなければ|それ以外)"),
  BARE_OR("^\\P{L}*(?:or|else|otherwise|または|又は|もしくは|あるいは)\\P{L}*$"),
  /** Matches an "or" between two commands in a sentence. */
  OR("\\bor\\b|または|又は|もしくは|あるいは|^\\s*か[、\\s]*$"),
  /** Of the sentence before a list or a block. */
  ONE_OF(
      "\\b(?:one|either|any)\\sof\\s(?:the\\sfollowing|these)\\b|\\b(?:choose|pick)\\sone\\b"
          + "|\\b(?:two|three|several)\\s(?:options|ways)\\b|いずれか|どちらか|どれか"),
  AFTERWARDS("^\\P{L}*(?:(?:after(?:wards)?|finally|in\\s(?:any|either)\\scase)\\b|最後に|いずれの|どちらの)"),
  /** Of a heading: it is about one failure, or calls itself a procedure. */
  FAILURE(
      "^\\P{L}*(?:runbook|playbook|scenario|issue|problem|alert|incident|symptom|p[0-4]|sev-?[0-4])\\b"
          + "|\\b(?:fail(?:s|ed|ing|ures?)?|errors?|outage|down|unreachable|unavailable|stuck|full|high"
          + "|not|denied|expired|exhaust(?:ed|ion)|crash\\w*|timeouts?|issues|problems)\\b"
          + "|^\\P{L}*(?-i:(?:[A-Z]+[a-z0-9]+){3,})\\s*$"
          + "|(?:障害|インシデント|エラー|失敗|不可|枯渇|不足|超過|遅延|異常|できない|しない)(?:時?の?(?:対応|対処|復旧)(?:手順)?)?"
          + "\\s*(?:[（(].*)?$"),
  PHASE(
      "^\\P{L}*(?:step|phase|stage|prerequisites?|preparation|symptoms?\\s*$|diagnos|triage|investigat"
          + "|mitigat|remediat|resolution|verif|validat|escalat|roll\\s?back|clean\\s?up|overview|references?"
          + "|(?:check|confirm|find|identify|look|fix|restart|scale|shut|delete|remove|recover|retry)\\b"
          + "|手順\\s*[0-9０-９]|ステップ|準備|前提|概要|参考|切り?戻し)"),
  PROHIBITION("\\b(not|never|don[’']t|avoid)\\b|ないで|しない|禁止|いけ(ない|ません)|なりません|厳禁"),
  ONLY_LOOKS(
      "^\\P{L}*(check|verify|confirm|look|review|note|read|make\\ssure)\\b[^.]*\\.?$|^[^、。]*確認(する|します)?。?$");

  private static final String OPTION_WORD =
      "^\\P{L}*(?:option|method|approach|alternative|plan|solution|way"
          + "|(?:対処|復旧)?方法|対処法|案|選択肢|パターン|オプション)\\s*[#(（]?";

  private final Pattern pattern;

  ProseWords(String pattern) {
    this.pattern = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
  }

  /** Whether a heading names a phase, condition or alternative of a procedure. */
  public static boolean namesPhase(String heading) {
    return PHASE.in(heading) || ONLY_IF.in(heading) || OPTION.in(heading) || INSTEAD.in(heading);
  }

  public boolean in(String text) {
    return pattern.matcher(text).find();
  }
}
