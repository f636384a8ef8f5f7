//! Parses flags and arguments by the rules of pflag (github.com/spf13/pflag).
//!
//! `--name value`, `--name=value`, `-n value`, `-nvalue` and `-n=value` are the same, and `-wl a=b` is `-w -l a=b`. Flags can be mixed
//! with arguments. All words after `--` are arguments.

use crate::duration::parse_duration;
use crate::error::CommandError;
use rollscope_api::go_text::quote;
use rollscope_api::hint::Hint;
use rollscope_api::release::Release;
use std::collections::BTreeMap;
use std::time::Duration;

/// The type of a flag's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FlagType {
    /// `true` or `false`. The flag without a value means `true`.
    Bool,
    /// An integer with this number of bits: 32 or 64.
    Int(u32),
    /// A duration in Go's notation: `1m30s`.
    Duration,
    Text,
    /// A text that can be omitted: the flag without a value means the contained text.
    OptionalText(&'static str),
    /// Texts separated by commas. The flag can be repeated.
    List,
    /// A text that may contain commas. The flag can be repeated.
    Repeated,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Flag {
    /// The name without dashes.
    pub(crate) name: &'static str,
    /// The letter of the short form: `w` for `-w`.
    pub(crate) letter: Option<char>,
    pub(crate) flag_type: FlagType,
}

pub(crate) const fn flag(name: &'static str, flag_type: FlagType) -> Flag {
    Flag { name, letter: None, flag_type }
}

impl Flag {
    /// Returns whether the flag needs a value: the next word, unless it is written as `--name=value`.
    pub(crate) fn takes_value(&self) -> bool {
        default_value(self.flag_type).is_none()
    }
}

/// Creates a flag that also has a short form.
pub(crate) const fn short(name: &'static str, letter: char, flag_type: FlagType) -> Flag {
    Flag { name, letter: Some(letter), flag_type }
}

/// Flags of every command.
pub(crate) const GLOBAL: &[Flag] = &[
    short("namespace", 'n', FlagType::Text),
    short("help", 'h', FlagType::Bool),
    flag("request-timeout", FlagType::Text),
    short("v", 'v', FlagType::Text),
    flag("warnings-as-errors", FlagType::Bool),
];
/// Flags for the output format.
pub(crate) const PRINT: &[Flag] = &[
    short("output", 'o', FlagType::Text),
    flag("template", FlagType::Text),
    flag("show-managed-fields", FlagType::Bool),
    flag("allow-missing-template-keys", FlagType::Bool),
];
/// Flags that name manifests.
pub(crate) const FILES: &[Flag] = &[short("filename", 'f', FlagType::List), short("recursive", 'R', FlagType::Bool)];
pub(crate) const SELECTOR: &[Flag] = &[short("selector", 'l', FlagType::Text)];
pub(crate) const DRY_RUN: &[Flag] = &[flag("dry-run", FlagType::OptionalText("unchanged"))];
/// Accepted without effect: objects have no managedFields here.
pub(crate) const FIELD_MANAGER: &[Flag] = &[flag("field-manager", FlagType::Text)];

/// A parsed command line.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Call {
    /// The full name of the command: `kubectl rollout status`.
    pub(crate) path: String,
    /// The words that are neither flags nor their values.
    pub(crate) args: Vec<String>,
    /// The number of arguments before `--`. `None` if there is no `--`.
    pub(crate) args_before_dash: Option<usize>,
    /// The namespace of kubectl's context. Empty if it has none.
    pub(crate) context_namespace: String,
    /// The release of kubectl, which is that of the cluster.
    pub(crate) release: Release,
    /// The flags that were written as letters.
    pub(crate) letters: String,
    values: BTreeMap<&'static str, Vec<String>>,
    /// Flags and their values, in the order of the command line.
    ordered: Vec<(&'static str, String)>,
}

/// Parses `words`. Errors have pflag's message and point to `--help`. Models `FlagSet.Parse` and `templater.FlagErrorFunc`.
pub(crate) fn parse(path: &str, tables: &[&[Flag]], words: &[String]) -> Result<Call, CommandError> {
    let mut call = Call { path: path.to_string(), ..Call::default() };
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        match word.as_bytes() {
            b"--" if call.args_before_dash.is_none() => call.args_before_dash = Some(call.args.len()),
            [b'-', _, ..] if call.args_before_dash.is_none() => {
                call.add_flags(tables, word, &mut rest).map_err(|message| flag_error(path, tables, &message))?;
            }
            _ => call.args.push(word.clone()),
        }
    }
    Ok(call)
}

/// One flag as it is written in a word.
struct Mention<'a> {
    flag: Option<&'a Flag>,
    /// The word from this flag's name on, without any `=value` of a long name.
    written: &'a str,
    /// The value, if the word contains it.
    value: Option<&'a str>,
}

/// Splits a word into its flags. `--name=value` has one; in `-wlapp=web`, letters are flags until one has a value.
fn mentions<'a>(tables: &[&'a [Flag]], word: &'a str) -> Vec<Mention<'a>> {
    if let Some(long) = word.strip_prefix("--") {
        let (name, value) = long.split_once('=').unzip();
        let written = name.unwrap_or(long);
        return vec![Mention { flag: find_flag(tables, |flag| flag.name == written), written, value }];
    }
    let letters = word.char_indices().skip(1).map(|(at, letter)| {
        let (flag, after) = (find_flag(tables, |flag| flag.letter == Some(letter)), &word[at + letter.len_utf8()..]);
        let attached = Some(after).filter(|after| !after.is_empty() && flag.is_some_and(Flag::takes_value));
        Mention { flag, written: &word[at..], value: after.strip_prefix('=').or(attached) }
    });
    let switches = letters.clone().take_while(|mention| mention.value.is_none()).count();
    letters.take(switches + 1).collect()
}

/// Flags of kubectl that are not modelled: they choose clusters, users or files, or other ways to apply.
const NOT_MODELLED: &[&str] = &[
    "all-containers",
    "annotations",
    "append-hash",
    "applyset",
    "as",
    "as-group",
    "as-uid",
    "as-user-extra",
    "cache-dir",
    "cert",
    "certificate-authority",
    "client-certificate",
    "client-key",
    "cluster",
    "concurrent",
    "context",
    "current",
    "disable-compression",
    "docker-email",
    "docker-password",
    "docker-server",
    "docker-username",
    "dry-run-strategy",
    "edit",
    "expose",
    "force-conflicts",
    "from",
    "ignore-errors",
    "insecure-skip-tls-verify",
    "interactive",
    "key",
    "keys",
    "kubeconfig",
    "kustomize",
    "limit-bytes",
    "match-server-version",
    "openapi-patch",
    "override-type",
    "overrides",
    "password",
    "patch-file",
    "pod-running-timeout",
    "prefix",
    "privileged",
    "profile",
    "profile-output",
    "prune",
    "prune-allowlist",
    "raw",
    "resolve",
    "server",
    "server-side",
    "show-swap",
    "since-time",
    "skip-wait-for-delete-timeout",
    "tls-server-name",
    "token",
    "user",
    "username",
    "windows-line-endings",
];

pub(crate) fn flag_error(path: &str, tables: &[&[Flag]], message: &str) -> CommandError {
    let unknown = message.strip_prefix("unknown flag: --").filter(|name| NOT_MODELLED.contains(name));
    let error = match unknown {
        Some(name) => CommandError::new(format!("the flag --{name} is not modelled here\nSee '{path} --help' for those that are.")),
        None => CommandError::new(format!("{message}\nSee '{path} --help' for usage.")),
    };
    if unknown == Some("kustomize")
        || message.starts_with("unknown shorthand flag: 'k'") && tables.iter().flat_map(|table| *table).any(|flag| flag.name == "filename")
    {
        return CommandError::new("the flag --kustomize is not modelled here").hint(crate::not_modelled::nearest_command("kustomize"));
    }
    let names: Vec<String> = tables.iter().copied().flatten().map(|flag| format!("--{}", flag.name)).collect();
    error.hint(Hint::new("flags of `{}` that are modelled: {}", &[&path, &names.join(" ")]))
}

impl Call {
    /// Sets the flags of one word. The last of them may take the next word as its value.
    fn add_flags(&mut self, tables: &[&[Flag]], word: &str, rest: &mut std::slice::Iter<'_, String>) -> Result<(), String> {
        for Mention { flag, written, value } in mentions(tables, word) {
            let shown = || match written.chars().next().filter(|_| !word.starts_with("--")) {
                Some(letter) => format!("{} in -{written}", go_quote_rune(letter)),
                None => format!("--{written}"),
            };
            let flag = flag.ok_or_else(|| match word.as_bytes() {
                [_, b'-', b'-' | b'=', ..] => format!("bad flag syntax: {word}"),
                [_, b'-', ..] => format!("unknown flag: {}", shown()),
                _ => format!("unknown shorthand flag: {}", shown()),
            })?;
            self.letters.extend(flag.letter.filter(|_| !word.starts_with("--")));
            let value = value.or(default_value(flag.flag_type)).or_else(|| rest.next().map(String::as_str));
            self.set(flag, value.ok_or_else(|| format!("flag needs an argument: {}", shown()))?)?;
        }
        Ok(())
    }

    fn set(&mut self, flag: &Flag, value: &str) -> Result<(), String> {
        if let Err(message) = check(flag.flag_type, value) {
            let name = flag.letter.map(|letter| format!("-{letter}, ")).unwrap_or_default();
            return Err(format!("invalid argument {} for \"{name}--{}\" flag: {message}", quote(value), flag.name));
        }
        self.ordered.push((flag.name, value.to_string()));
        let values = self.values.entry(flag.name).or_default();
        match flag.flag_type {
            FlagType::List => values.extend(value.split(',').filter(|part| !value.is_empty() || !part.is_empty()).map(str::to_string)),
            FlagType::Repeated => values.push(value.to_string()),
            _ => *values = vec![value.to_string()],
        }
        Ok(())
    }

    /// Iterates over the flags and their values, in the order of the command line.
    pub(crate) fn flags(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.ordered.iter().map(|(name, value)| (*name, value.as_str()))
    }

    /// Returns a copy in which a flag has no value.
    pub(crate) fn without(&self, name: &str) -> Call {
        let mut call = self.clone();
        call.values.remove(name);
        call
    }

    /// Returns whether the flag is on the command line.
    pub(crate) fn has(&self, name: &str) -> bool {
        self.values.contains_key(name)
    }

    /// Returns the value of a flag, or an empty text.
    pub(crate) fn text(&self, name: &str) -> &str {
        self.values.get(name).and_then(|values| values.last()).map(String::as_str).unwrap_or_default()
    }

    /// Returns all values of a flag that can be repeated.
    pub(crate) fn list(&self, name: &str) -> &[String] {
        self.values.get(name).map(Vec::as_slice).unwrap_or_default()
    }

    pub(crate) fn bool_or(&self, name: &str, default: bool) -> bool {
        if self.has(name) { parse_bool(self.text(name)).unwrap_or(default) } else { default }
    }

    pub(crate) fn bool(&self, name: &str) -> bool {
        self.bool_or(name, false)
    }

    pub(crate) fn int_or(&self, name: &str, default: i64) -> i64 {
        self.text(name).parse().unwrap_or(default)
    }

    /// Returns the value of a flag as a duration and whether it is negative. `None` without the flag.
    pub(crate) fn duration(&self, name: &str) -> Option<(Duration, bool)> {
        parse_duration(self.text(name)).ok()
    }

    /// Returns the namespace of `-n`, of kubectl's context, or `default`.
    pub(crate) fn namespace(&self) -> &str {
        let given = [self.text("namespace"), &self.context_namespace];
        given.into_iter().find(|namespace| !namespace.is_empty()).unwrap_or("default")
    }

    /// Creates an error that points to `--help`. Models `cmdutil.UsageErrorf`.
    pub(crate) fn usage_error(&self, message: &str) -> CommandError {
        CommandError::new(format!("{message}\nSee '{} -h' for help and examples", self.path))
    }
}

pub(crate) fn find_flag<'a>(tables: &[&'a [Flag]], matches: impl Fn(&Flag) -> bool) -> Option<&'a Flag> {
    tables.iter().copied().flatten().find(|flag| matches(flag))
}

/// Returns the value of a flag that is given without one. `None` if a value is required. Models `NoOptDefVal`.
fn default_value(flag_type: FlagType) -> Option<&'static str> {
    match flag_type {
        FlagType::Bool => Some("true"),
        FlagType::OptionalText(value) => Some(value),
        _ => None,
    }
}

fn check(flag_type: FlagType, value: &str) -> Result<(), String> {
    let quoted = quote(value);
    match flag_type {
        FlagType::Bool => parse_bool(value).map(|_| ()).ok_or_else(|| format!("strconv.ParseBool: parsing {quoted}: invalid syntax")),
        FlagType::Int(bits) => match value.parse::<i64>() {
            Ok(number) if bits == 64 || i32::try_from(number).is_ok() => Ok(()),
            Ok(_) => Err(format!("strconv.ParseInt: parsing {quoted}: value out of range")),
            Err(error) => {
                use std::num::IntErrorKind::{NegOverflow, PosOverflow};
                let reason = if matches!(error.kind(), PosOverflow | NegOverflow) { "value out of range" } else { "invalid syntax" };
                Err(format!("strconv.ParseInt: parsing {quoted}: {reason}"))
            }
        },
        FlagType::Duration => parse_duration(value).map(|_| ()),
        FlagType::Text | FlagType::OptionalText(_) | FlagType::List | FlagType::Repeated => Ok(()),
    }
}

/// Models `strconv.ParseBool`.
fn parse_bool(text: &str) -> Option<bool> {
    match text {
        "1" | "t" | "T" | "TRUE" | "true" | "True" => Some(true),
        "0" | "f" | "F" | "FALSE" | "false" | "False" => Some(false),
        _ => None,
    }
}

fn go_quote_rune(letter: char) -> String {
    format!("'{}'", if letter == '\'' { "\\'".to_string() } else { letter.to_string() })
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLE: &[Flag] = &[
        short("watch", 'w', FlagType::Bool),
        short("selector", 'l', FlagType::Text),
        flag("replicas", FlagType::Int(32)),
        flag("timeout", FlagType::Duration),
        flag("dry-run", FlagType::OptionalText("unchanged")),
        short("filename", 'f', FlagType::List),
    ];

    fn parse_line(line: &str) -> Result<Call, String> {
        let words: Vec<String> = line.split_whitespace().map(str::to_string).collect();
        parse("kubectl get", &[TABLE, GLOBAL], &words).map_err(|error| error.text())
    }

    #[test]
    fn parses_flags_like_pflag() {
        let call = parse_line("deploy -wl app=web web --replicas=3 -nprod --dry-run -f a,b -f c").expect("all flags are known");
        assert_eq!(call.args, ["deploy", "web"]);
        assert!(call.bool("watch"));
        assert_eq!((call.text("selector"), call.int_or("replicas", -1), call.namespace()), ("app=web", 3, "prod"));
        assert_eq!((call.text("dry-run"), call.list("filename").len()), ("unchanged", 3));
        let call = parse_line("a --watch=false -- --b -c").expect("words after -- are arguments");
        assert_eq!((call.args.len(), call.args_before_dash, call.bool_or("watch", true)), (3, Some(1), false));
        assert_eq!(parse_line("-").expect("a dash is an argument").args, ["-"]);
    }

    #[test]
    fn errors_have_the_text_of_pflag() {
        let cases = [
            ("--nope", "unknown flag: --nope"),
            ("-wx", "unknown shorthand flag: 'x' in -x"),
            ("--selector", "flag needs an argument: --selector"),
            ("-wl", "flag needs an argument: 'l' in -l"),
            ("--replicas=x", "invalid argument \"x\" for \"--replicas\" flag: strconv.ParseInt: parsing \"x\": invalid syntax"),
            (
                "--replicas=3000000000",
                "invalid argument \"3000000000\" for \"--replicas\" flag: strconv.ParseInt: parsing \"3000000000\": value out of range",
            ),
            ("--watch=x", "invalid argument \"x\" for \"-w, --watch\" flag: strconv.ParseBool: parsing \"x\": invalid syntax"),
            ("--timeout=5", "invalid argument \"5\" for \"--timeout\" flag: time: missing unit in duration \"5\""),
            ("--=x", "bad flag syntax: --=x"),
        ];
        for (line, message) in cases {
            assert_eq!(parse_line(line), Err(format!("error: {message}\nSee 'kubectl get --help' for usage.")), "{line}");
        }
    }
}
