package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"
	"k8s.io/component-base/version"
)

// scenario is a scenario file; see docs/scenarios.md.
type scenario struct {
	name   string
	nodes  int
	specs  []nodeSpec // of the nodes, if they have capacity
	images map[string]image
	steps  []step
	until  time.Duration

	nodesFail, controllersStop bool // there are such injections
}

type step struct {
	at         time.Duration
	apply, run string
	inject     *injection
}

// image is how a container of an image behaves.
type image struct {
	start, ready durations
	pullFails    bool
	crash        time.Duration
	terminate    time.Duration
	warmup       warmup
	memory       int64 // in bytes
}

var defaultImage = image{ready: durations{list: []time.Duration{time.Second}}, terminate: time.Second}

// durations is one duration or one for each Pod in turn.
type durations struct {
	list []time.Duration
}

func (d durations) at(k int) (time.Duration, bool) {
	if len(d.list) == 0 {
		return 0, false
	}
	return d.list[k%len(d.list)], true
}

type badScenario struct {
	file string
	node *yaml.Node
	msg  string
}

func (e badScenario) Error() string {
	return fmt.Sprintf("%s:%d:%d: %s", e.file, e.node.Line, e.node.Column, e.msg)
}

type scenarioReader struct{ file string }

func (r scenarioReader) fail(n *yaml.Node, format string, args ...any) {
	panic(badScenario{r.file, n, fmt.Sprintf(format, args...)})
}

// readScenario reads and checks the whole file before anything runs.
func readScenario(file string) (sc *scenario, err error) {
	raw, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var doc yaml.Node
	if err := yaml.Unmarshal(raw, &doc); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	defer func() {
		if bad, ok := recover().(badScenario); ok {
			sc, err = nil, bad
		}
	}()
	r := scenarioReader{file}
	sc = &scenario{nodes: 3, images: map[string]image{}}
	if len(doc.Content) == 0 {
		r.fail(&doc, "empty file")
	}
	root := doc.Content[0]
	r.object(root, []string{"scenario", "name", "about", "steps", "until"}, map[string]func(*yaml.Node){
		"scenario": func(n *yaml.Node) {
			if n.Value != "v1" {
				r.fail(n, "scenario must be v1")
			}
		},
		"name": func(n *yaml.Node) {
			sc.name = r.text(n)
			if base := strings.TrimSuffix(filepath.Base(file), ".yaml"); base != sc.name {
				r.fail(n, "name must be the file's name without .yaml, %q", base)
			}
		},
		"about": func(n *yaml.Node) { r.text(n) },
		"until": func(n *yaml.Node) { sc.until = r.duration(n) },
		"cluster": func(n *yaml.Node) {
			r.object(n, nil, map[string]func(*yaml.Node){
				"nodes": func(n *yaml.Node) {
					if n.Kind == yaml.SequenceNode {
						sc.specs = r.nodeList(n)
						sc.nodes = len(sc.specs)
						return
					}
					count, err := strconv.Atoi(n.Value)
					if err != nil || count < 0 {
						r.fail(n, "nodes must be a number from 0")
					}
					sc.nodes = count
				},
				"images": func(n *yaml.Node) { r.images(n, sc) },
				"release": func(n *yaml.Node) {
					if built := "1." + version.Get().Minor; n.Value != built {
						r.fail(n, "this oracle is Kubernetes %s: record with --release %s", built, n.Value)
					}
				},
			})
		},
		"steps": func(n *yaml.Node) { r.steps(n, sc) },
	})
	for i, s := range sc.steps {
		if s.at > sc.until {
			r.fail(root, "step %d is after until", i+1)
		}
		if s.inject != nil && s.inject.node != "" && !slices.Contains(nodeNames(sc.nodes), s.inject.node) {
			r.fail(s.inject.from, "there is no %s", s.inject.node)
		}
	}
	return sc, nil
}

func (r scenarioReader) object(n *yaml.Node, required []string, keys map[string]func(*yaml.Node)) {
	if n.Kind != yaml.MappingNode {
		r.fail(n, "want a mapping")
	}
	seen := map[string]bool{}
	for i := 0; i < len(n.Content); i += 2 {
		k, v := n.Content[i], n.Content[i+1]
		f, ok := keys[k.Value]
		if !ok {
			r.fail(k, "unknown key %q", k.Value)
		}
		if seen[k.Value] {
			r.fail(k, "key %q twice", k.Value)
		}
		seen[k.Value] = true
		f(v)
	}
	for _, k := range required {
		if !seen[k] {
			r.fail(n, "missing key %q", k)
		}
	}
}

func (r scenarioReader) text(n *yaml.Node) string {
	if n.Kind != yaml.ScalarNode || n.Value == "" {
		r.fail(n, "want text")
	}
	return n.Value
}

func (r scenarioReader) duration(n *yaml.Node) time.Duration {
	d, err := time.ParseDuration(n.Value)
	if n.Kind != yaml.ScalarNode || err != nil || d < 0 {
		r.fail(n, "bad duration %q", n.Value)
	}
	return d
}

func (r scenarioReader) durations(n *yaml.Node) durations {
	if n.Kind != yaml.SequenceNode {
		return durations{[]time.Duration{r.duration(n)}}
	}
	if len(n.Content) == 0 {
		r.fail(n, "want at least one duration")
	}
	var d durations
	for _, item := range n.Content {
		d.list = append(d.list, r.duration(item))
	}
	return d
}

func (r scenarioReader) images(n *yaml.Node, sc *scenario) {
	if n.Kind != yaml.MappingNode {
		r.fail(n, "want a mapping")
	}
	for i := 0; i < len(n.Content); i += 2 {
		name := n.Content[i].Value
		if _, ok := sc.images[name]; ok {
			r.fail(n.Content[i], "key %q twice", name)
		}
		sc.images[name] = r.image(n.Content[i+1])
	}
}

func (r scenarioReader) image(n *yaml.Node) image {
	img := defaultImage
	r.object(n, nil, map[string]func(*yaml.Node){
		"start": func(n *yaml.Node) { img.start = r.durations(n) },
		"ready": func(n *yaml.Node) {
			if n.Value == "never" {
				img.ready = durations{}
				return
			}
			img.ready = r.durations(n)
		},
		"pull": func(n *yaml.Node) {
			if n.Value != "fails" {
				r.fail(n, "pull can only be fails")
			}
			img.pullFails = true
		},
		"crash":     func(n *yaml.Node) { img.crash = r.duration(n) },
		"terminate": func(n *yaml.Node) { img.terminate = r.duration(n) },
		"warmup":    func(n *yaml.Node) { img.warmup = r.warmup(n) },
		"memory":    func(n *yaml.Node) { q := r.quantity(n); img.memory = q.Value() },
	})
	return img
}

func (r scenarioReader) steps(n *yaml.Node, sc *scenario) {
	if n.Kind != yaml.SequenceNode {
		r.fail(n, "want a list")
	}
	for _, item := range n.Content {
		var s step
		r.object(item, []string{"at"}, map[string]func(*yaml.Node){
			"at":    func(n *yaml.Node) { s.at = r.duration(n) },
			"apply": func(n *yaml.Node) { s.apply = r.text(n) },
			"run": func(n *yaml.Node) {
				s.run = r.text(n)
				if words, err := splitCommand(s.run); err != nil || len(words) == 0 || words[0] != "kubectl" {
					r.fail(n, "want one kubectl command")
				}
			},
			"inject": func(n *yaml.Node) { s.inject = r.injection(n) },
		})
		kinds := 0
		for _, has := range []bool{s.apply != "", s.run != "", s.inject != nil} {
			if has {
				kinds++
			}
		}
		if kinds != 1 {
			r.fail(item, "a step has one of apply, run and inject")
		}
		if in := s.inject; in != nil {
			sc.nodesFail = sc.nodesFail || in.node != ""
			sc.controllersStop = sc.controllersStop || in.controller != ""
		}
		if len(sc.steps) > 0 && s.at < sc.steps[len(sc.steps)-1].at {
			r.fail(item, "steps must be in order of time")
		}
		sc.steps = append(sc.steps, s)
	}
}

// splitCommand splits a command into words as a POSIX shell does, without expansions.
func splitCommand(s string) ([]string, error) {
	var words []string
	var word strings.Builder
	inWord := false
	var quote rune
	runes := []rune(s)
	for i := 0; i < len(runes); i++ {
		c := runes[i]
		switch {
		case quote == '\'' && c != '\'', quote == '"' && c != '"' && c != '\\':
			word.WriteRune(c)
		case quote != 0 && c == quote:
			quote = 0
		case c == '\\' && i+1 < len(runes):
			i++
			if quote == '"' && !strings.ContainsRune("\"\\$`", runes[i]) {
				word.WriteRune('\\')
			}
			word.WriteRune(runes[i])
			inWord = true
		case c == '\'' || c == '"':
			quote, inWord = c, true
		case c == ' ' || c == '\t' || c == '\n':
			if inWord {
				words, inWord = append(words, word.String()), false
				word.Reset()
			}
		default:
			word.WriteRune(c)
			inWord = true
		}
	}
	if quote != 0 {
		return nil, fmt.Errorf("unclosed quote")
	}
	if inWord {
		words = append(words, word.String())
	}
	return words, nil
}

// extras says what the scenario has besides: its text tells.
func (sc *scenario) extras() extras {
	var more extras
	for _, s := range sc.steps {
		has := func(words ...string) bool {
			return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(s.apply+s.run+"\n", w) })
		}
		more.autoscalers = more.autoscalers || has("HorizontalPodAutoscaler", "kubectl autoscale") || s.inject != nil && s.inject.load != nil
		more.budgets = more.budgets || has("PodDisruptionBudget", "kubectl create pdb", "kubectl create poddisruptionbudget", "kubectl drain")
		more.services = more.services || has("kind: Service\n", "kubectl expose", "kubectl create service")
	}
	return more
}
