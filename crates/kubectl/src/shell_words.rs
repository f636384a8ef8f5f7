//! Splits a command line into words as a shell does, with quotes and backslashes. Leaves out: variables, globs and pipes.

use rollscope_words::key;

/// Splits a line into words. Ignores a prompt (`$ ` or `# `), so that users can paste lines from documentation.
///
/// A backslash escapes any character outside of quotes, only `"`, `\`, `$` and `` ` `` between double quotes, and none between single
/// quotes. Fails if a quote is not closed or the line ends with a backslash.
pub fn split_words(line: &str) -> Result<Vec<String>, &'static str> {
    let line = line.trim_start();
    let line = line.strip_prefix("$ ").or_else(|| line.strip_prefix("# ")).unwrap_or(line);
    let mut words = Vec::new();
    // `None` between words: `''` is a word, too.
    let mut word: Option<String> = None;
    let mut rest = line.chars();
    while let Some(c) = rest.next() {
        match c {
            ' ' | '\t' | '\n' | '\r' => words.extend(word.take()),
            // A comment.
            '#' if word.is_none() => while rest.next().is_some_and(|c| c != '\n') {},
            '\'' => take_single_quoted(&mut rest, word.get_or_insert_default())?,
            '"' => take_double_quoted(&mut rest, word.get_or_insert_default())?,
            '\\' => match rest.next() {
                // A backslash before a line break continues the line.
                Some('\n') => {}
                Some(escaped) => word.get_or_insert_default().push(escaped),
                None => return Err(key("a backslash at the end of the line keeps nothing")),
            },
            c => word.get_or_insert_default().push(c),
        }
    }
    words.extend(word);
    Ok(words)
}

/// Returns the arguments of a command line: its words without a leading `kubectl` or `k`. Fails as `split_words` does.
pub fn arguments(line: &str) -> Result<Vec<String>, &'static str> {
    let mut words = split_words(line)?;
    drop_program_name(&mut words);
    Ok(words)
}

/// Quotes a text so that a shell takes it as one word, whatever it contains: `'it'\''s'`.
pub fn single_quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}

/// Removes a leading `kubectl` or `k`.
pub(crate) fn drop_program_name(words: &mut Vec<String>) {
    if words.first().is_some_and(|first| first == "kubectl" || first == "k") {
        words.remove(0);
    }
}

fn take_single_quoted(rest: &mut std::str::Chars<'_>, word: &mut String) -> Result<(), &'static str> {
    for c in rest.by_ref() {
        if c == '\'' {
            return Ok(());
        }
        word.push(c);
    }
    Err(key("a single quote is not closed"))
}

fn take_double_quoted(rest: &mut std::str::Chars<'_>, word: &mut String) -> Result<(), &'static str> {
    while let Some(c) = rest.next() {
        match c {
            '"' => return Ok(()),
            '\\' => match rest.next() {
                Some('\n') => {}
                Some(escaped @ ('"' | '\\' | '$' | '`')) => word.push(escaped),
                Some(other) => word.extend(['\\', other]),
                None => break,
            },
            c => word.push(c),
        }
    }
    Err(key("a double quote is not closed"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn splits_lines_like_a_shell() {
        let cases: [(&str, &[&str]); 10] = [
            ("kubectl get  deploy", &["kubectl", "get", "deploy"]),
            ("$ kubectl get deploy", &["kubectl", "get", "deploy"]),
            ("  # k get deploy ", &["k", "get", "deploy"]),
            ("a 'b c' \"d e\"", &["a", "b c", "d e"]),
            ("a'b'\"c\"d", &["abcd"]),
            (r#"-p '{"spec":{"a":"\n"}}'"#, &["-p", r#"{"spec":{"a":"\n"}}"#]),
            (r#""\"x\" \n \$" a\ b"#, &[r#""x" \n $"#, "a b"]),
            ("web='' ''", &["web=", ""]),
            ("a \\\n b", &["a", "b"]),
            ("a#b # c 'd", &["a#b"]),
        ];
        for (line, words) in cases {
            assert_eq!(split_words(line).as_deref(), Ok(words.iter().map(ToString::to_string).collect::<Vec<_>>().as_slice()), "{line}");
        }
        for line in ["a 'b", "a \"b", "a\\", "\"\\"] {
            assert!(split_words(line).is_err(), "{line}");
        }
    }
}
