package main

import (
	"container/heap"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/component-base/version"
	api "k8s.io/kubernetes/pkg/apis/core"
)

// nodeModel is the scheduler and the simple kubelets of docs/scenarios.md.
type nodeModel struct {
	srv    *server
	images map[string]image

	mu       sync.Mutex
	pods     map[types.UID]*podState
	fresh    []*podState // created, not looked at yet
	homeless []*podState // no node would take them
	changed  bool        // some node changed
	created  int
	seen     map[string]int // Pods created per image
	last     string         // the node used last
	due      dueHeap
	seq      int
	kubelets map[string]*kubelet // by node
	beat     bool                // they renew leases and post status
	specs    []nodeSpec          // the nodes' capacity; then kube-scheduler binds Pods, not this model
}

type podState struct {
	nodes     *nodeModel
	uid       types.UID
	ns, name  string
	number    int // k of creation over all Pods
	imageName string
	image     image    // how its containers behave since they last started
	imageNo   int      // k of creation among Pods with this image
	epoch     int      // events of an earlier epoch are void
	kubelet   *kubelet // of its node; nil while unbound
	accepted  bool     // its kubelet has seen it
	restarts  int
	backoff   time.Duration
	running   time.Time
	probed    bool // an injection says whether it is ready
	dying     bool
	leaving   time.Duration // how long it still takes to go once its node is up; -1 if that is planned
}

type dueEvent struct {
	at    time.Time
	pod   *podState
	seq   int
	epoch int
	do    func()
}

type dueHeap []*dueEvent

func (h dueHeap) Len() int      { return len(h) }
func (h dueHeap) Swap(i, j int) { h[i], h[j] = h[j], h[i] }
func (h dueHeap) Less(i, j int) bool {
	if !h[i].at.Equal(h[j].at) {
		return h[i].at.Before(h[j].at)
	}
	if h[i].pod.number != h[j].pod.number {
		return h[i].pod.number < h[j].pod.number
	}
	return h[i].seq < h[j].seq
}
func (h *dueHeap) Push(x any) { *h = append(*h, x.(*dueEvent)) }
func (h *dueHeap) Pop() any {
	old := *h
	x := old[len(old)-1]
	*h = old[:len(old)-1]
	return x
}

func newNodeModel(srv *server, images map[string]image) *nodeModel {
	own := map[string]image{}
	for name, img := range images {
		own[name] = img
	}
	return &nodeModel{srv: srv, images: own, pods: map[types.UID]*podState{}, seen: map[string]int{}, kubelets: map[string]*kubelet{}}
}

// addNodes creates node-1 to node-n, Ready.
func (n *nodeModel) addNodes(count int) error {
	for i := 1; i <= count; i++ {
		now := metav1.Now()
		name := fmt.Sprintf("node-%d", i)
		node := &api.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{
			"kubernetes.io/hostname": name, "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"}}}
		var spec nodeSpec
		if n.specs != nil {
			spec = n.specs[i-1]
			maps.Copy(node.Labels, spec.labels)
			node.Spec.Taints = spec.taints
		}
		if _, err := n.srv.nodes.Create(writing(nodesKey, "", ""), node, rest.ValidateAllObjectFunc, &metav1.CreateOptions{}); err != nil {
			return err
		}
		err := n.write(nodesKey, "", name, &api.Node{}, func(obj runtime.Object) {
			obj.(*api.Node).Status = api.NodeStatus{
				Conditions: []api.NodeCondition{{Type: api.NodeReady, Status: api.ConditionTrue, Reason: "KubeletReady",
					Message: "kubelet is posting ready status", LastHeartbeatTime: now, LastTransitionTime: now}},
				Capacity:    spec.capacity,
				Allocatable: spec.capacity,
				NodeInfo:    api.NodeSystemInfo{KubeletVersion: version.Get().GitVersion, OperatingSystem: "linux", Architecture: "amd64"},
			}
		})
		if err != nil {
			return err
		}
		k := &kubelet{nodes: n, node: name, clock: podState{nodes: n, number: i - 1<<30}}
		n.kubelets[name] = k
		if n.beat {
			if err := k.register(); err != nil {
				return err
			}
			k.begin()
		}
	}
	return nil
}

// onChange follows the store.
func (n *nodeModel) onChange(prefix string, old, new runtime.Object) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if prefix == nodesKey {
		n.changed = true
	}
	if prefix != podsKey {
		return
	}
	if new == nil {
		if p := n.pods[old.(*api.Pod).UID]; p != nil {
			p.epoch = -1
			delete(n.pods, p.uid)
		}
		return
	}
	pod := new.(*api.Pod)
	if old == nil {
		name := pod.Spec.Containers[0].Image
		p := &podState{nodes: n, uid: pod.UID, ns: pod.Namespace, name: pod.Name, number: n.created, imageName: name,
			image: n.behaviour(name), imageNo: n.seen[name], leaving: -1}
		n.created++
		n.seen[name]++
		n.pods[p.uid] = p
		if n.specs == nil || pod.Spec.NodeName != "" {
			n.fresh = append(n.fresh, p)
		}
		return
	}
	if p := n.pods[pod.UID]; p != nil && n.specs != nil && pod.Spec.NodeName != old.(*api.Pod).Spec.NodeName {
		n.fresh = append(n.fresh, p) // bound
	}
	if p := n.pods[pod.UID]; p != nil && pod.DeletionTimestamp != nil && !pod.DeletionTimestamp.Equal(old.(*api.Pod).DeletionTimestamp) {
		// It dies: nothing else happens to it any more.
		wait := p.image.terminate
		if grace := pod.DeletionGracePeriodSeconds; grace != nil && time.Duration(*grace)*time.Second < wait {
			wait = time.Duration(*grace) * time.Second
		}
		if p.dying { // deleted again, with less grace
			p.epoch++
		}
		p.dying = true
		p.epoch++
		if p.kubelet.isDown() { // nobody is there to end it
			p.leaving = wait
			return
		}
		p.after(wait, p.remove)
	}
}

// behaviour is how containers of an image behave that start now; n.mu is held.
func (n *nodeModel) behaviour(name string) image {
	img, ok := n.images[name]
	if !ok {
		return defaultImage
	}
	return img
}

// behave makes the Pod's containers behave as their image does now.
func (p *podState) behave() {
	p.nodes.mu.Lock()
	defer p.nodes.mu.Unlock()
	p.image = p.nodes.behaviour(p.imageName)
}

// after plans an event of this Pod; n.mu is held.
func (p *podState) after(d time.Duration, do func()) {
	n := p.nodes
	n.seq++
	heap.Push(&n.due, &dueEvent{at: onTheDot(time.Now().Add(d)), pod: p, seq: n.seq, epoch: p.epoch, do: do})
}

func (p *podState) plan(d time.Duration, do func()) {
	p.nodes.mu.Lock()
	defer p.nodes.mu.Unlock()
	p.after(d, do)
}

func (n *nodeModel) nextDue() (time.Time, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for len(n.due) > 0 {
		ev := n.due[0]
		if ev.epoch == ev.pod.epoch && !ev.pod.kubelet.isDown() {
			break
		}
		heap.Pop(&n.due)
		if ev.epoch == ev.pod.epoch { // it waits until the node is up
			ev.pod.kubelet.held = append(ev.pod.kubelet.held, ev)
		}
	}
	if len(n.due) == 0 {
		return time.Time{}, false
	}
	return n.due[0].at, true
}

// runDue lets everything happen that is due now, in order of Pod creation.
func (n *nodeModel) runDue() bool {
	ran := false
	for {
		at, ok := n.nextDue()
		if !ok || at.After(time.Now()) {
			return ran
		}
		n.mu.Lock()
		ev := heap.Pop(&n.due).(*dueEvent)
		n.mu.Unlock()
		ev.do()
		ran = true
	}
}

func (n *nodeModel) unbound() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return len(n.fresh) > 0
}

// bind finds nodes for new Pods, and for those that found none if a node changed.
func (n *nodeModel) bind() bool {
	n.mu.Lock()
	todo := n.fresh
	n.fresh = nil
	if n.changed {
		n.changed = false
		todo = append(n.homeless, todo...)
		n.homeless = nil
	}
	n.mu.Unlock()
	for _, p := range todo {
		obj := n.srv.store.get(podsKey, p.ns, p.name)
		if obj == nil || obj.(*api.Pod).UID != p.uid {
			continue
		}
		node := obj.(*api.Pod).Spec.NodeName
		if node == "" {
			node = n.pick(obj.(*api.Pod))
			if node == "" {
				n.mu.Lock()
				n.homeless = append(n.homeless, p)
				n.mu.Unlock()
				continue
			}
			ctx := request.WithNamespace(request.NewContext(), p.ns)
			binding := &api.Binding{ObjectMeta: metav1.ObjectMeta{Namespace: p.ns, Name: p.name}, Target: api.ObjectReference{Kind: "Node", Name: node}}
			if _, err := n.srv.binding.Create(ctx, p.name, binding, rest.ValidateAllObjectFunc, &metav1.CreateOptions{}); err != nil {
				panic(err)
			}
		}
		n.mu.Lock()
		p.kubelet = n.kubelets[node]
		n.mu.Unlock()
		if !p.kubelet.isDown() {
			p.accept()
		}
	}
	return len(todo) > 0
}

// pick chooses the node after the one used last, among those Ready, schedulable and without a taint that the Pod does not tolerate.
func (n *nodeModel) pick(pod *api.Pod) string {
	var names []string
	for _, obj := range n.srv.store.all(nodesKey) {
		node := obj.(*api.Node)
		ready := false
		for _, c := range node.Status.Conditions {
			ready = ready || c.Type == api.NodeReady && c.Status == api.ConditionTrue
		}
		if ready && !node.Spec.Unschedulable && toleratesAll(pod, node) {
			names = append(names, node.Name)
		}
	}
	best, first := "", ""
	for _, name := range names {
		if first == "" || nodeLess(name, first) {
			first = name
		}
		if nodeLess(n.last, name) && (best == "" || nodeLess(name, best)) {
			best = name
		}
	}
	if best == "" {
		best = first
	}
	if best != "" {
		n.last = best
	}
	return best
}

// nodeLess puts node-2 before node-10.
func nodeLess(a, b string) bool {
	if len(a) != len(b) {
		return len(a) < len(b)
	}
	return a < b
}

// accept is the kubelet's first sight of a bound Pod.
func (p *podState) accept() {
	p.accepted = true
	p.behave()
	p.status(func(pod *api.Pod) {
		now := metav1.Now()
		pod.Status.Phase = api.PodPending
		pod.Status.StartTime = &now
		pod.Status.ContainerStatuses = nil
		for _, c := range pod.Spec.Containers {
			started := false
			pod.Status.ContainerStatuses = append(pod.Status.ContainerStatuses, api.ContainerStatus{Name: c.Name, Image: c.Image, Started: &started,
				State: api.ContainerState{Waiting: &api.ContainerStateWaiting{Reason: "ContainerCreating"}}})
		}
		setCondition(pod, podReadyToStart, false, "", "")
		setCondition(pod, api.PodInitialized, true, "", "")
		setReady(pod, false)
	})
	if p.image.pullFails {
		p.plan(time.Second, func() { p.pull(10 * time.Second) })
		return
	}
	p.start()
}

// start plans the run that begins now.
func (p *podState) start() {
	p.probed = false
	start, hasStart := p.image.start.at(p.imageNo)
	ready, everReady := p.image.ready.at(p.imageNo)
	if !hasStart {
		start = ready
	}
	if everReady && start >= ready {
		p.plan(start, func() { p.run(true) })
		return
	}
	p.plan(start, func() { p.run(false) })
	if everReady && (p.image.crash == 0 || ready < start+p.image.crash) {
		p.plan(ready, func() {
			if !p.probed {
				p.setReady(true)
			}
		})
	}
}

func (p *podState) run(ready bool) {
	p.running = time.Now()
	p.status(func(pod *api.Pod) {
		pod.Status.Phase = api.PodRunning
		setPodIPs(pod, p.podIPs())
		setCondition(pod, podReadyToStart, true, "", "")
		for i := range pod.Status.ContainerStatuses {
			c := &pod.Status.ContainerStatuses[i]
			started := true
			if c.State.Terminated != nil {
				c.LastTerminationState = api.ContainerState{Terminated: c.State.Terminated}
			}
			c.State = api.ContainerState{Running: &api.ContainerStateRunning{StartedAt: metav1.Now()}}
			c.Started, c.Ready, c.RestartCount = &started, ready, int32(p.restarts)
		}
		setReady(pod, ready)
	})
	if p.image.crash > 0 {
		p.plan(p.image.crash, p.crash)
	}
}

// setReady says what the readiness probes found.
func (p *podState) setReady(ready bool) {
	p.status(func(pod *api.Pod) {
		for i := range pod.Status.ContainerStatuses {
			pod.Status.ContainerStatuses[i].Ready = ready
		}
		setReady(pod, ready)
	})
}

func (p *podState) crash() {
	if time.Since(p.running) >= 10*time.Minute {
		p.backoff = 0
	}
	wait := p.backoff
	p.status(func(pod *api.Pod) {
		for i := range pod.Status.ContainerStatuses {
			c := &pod.Status.ContainerStatuses[i]
			started := false
			c.Started, c.Ready = &started, false
			ended := &api.ContainerStateTerminated{ExitCode: 1, Reason: "Error",
				StartedAt: metav1.NewTime(p.running), FinishedAt: metav1.Now()}
			if wait == 0 {
				c.State = api.ContainerState{Terminated: ended}
				continue
			}
			c.LastTerminationState = api.ContainerState{Terminated: ended}
			c.State = api.ContainerState{Waiting: &api.ContainerStateWaiting{Reason: "CrashLoopBackOff", Message: fmt.Sprintf(
				"back-off %s restarting failed container=%s pod=%s_%s(%s)", wait, c.Name, pod.Name, pod.Namespace, pod.UID)}}
		}
		setReady(pod, false)
	})
	p.restarts++
	p.backoff = nextBackoff(p.backoff)
	restart := func() { p.behave(); p.start() }
	if wait == 0 {
		restart()
		return
	}
	p.plan(wait, restart)
}

// pull is one attempt; if it fails, the next one starts after wait.
func (p *podState) pull(wait time.Duration) {
	p.behave()
	if !p.image.pullFails {
		p.status(func(pod *api.Pod) {
			for i := range pod.Status.ContainerStatuses {
				pod.Status.ContainerStatuses[i].State = api.ContainerState{Waiting: &api.ContainerStateWaiting{Reason: "ContainerCreating"}}
			}
		})
		p.start()
		return
	}
	name := ""
	waiting := func(reason, format string) {
		p.status(func(pod *api.Pod) {
			for i := range pod.Status.ContainerStatuses {
				c := &pod.Status.ContainerStatuses[i]
				name = c.Image
				c.State = api.ContainerState{Waiting: &api.ContainerStateWaiting{Reason: reason, Message: fmt.Sprintf(format, name)}}
			}
		})
	}
	waiting("ErrImagePull", "failed to pull and unpack image %q: not found")
	p.plan(time.Second, func() { waiting("ImagePullBackOff", "Back-off pulling image %q") })
	p.plan(wait, func() { p.pull(nextBackoff(wait)) })
}

func nextBackoff(d time.Duration) time.Duration {
	if d == 0 {
		return 10 * time.Second
	}
	return min(2*d, 300*time.Second)
}

func (p *podState) remove() {
	ctx := request.WithNamespace(request.NewContext(), p.ns)
	zero := int64(0)
	if _, _, err := p.nodes.srv.pods.Delete(ctx, p.name, rest.ValidateAllObjectFunc, &metav1.DeleteOptions{GracePeriodSeconds: &zero}); err != nil {
		panic(err)
	}
}

// status writes the Pod's status as its kubelet does.
func (p *podState) status(change func(*api.Pod)) {
	err := p.nodes.write(podsKey, p.ns, p.name, &api.Pod{}, func(obj runtime.Object) {
		pod := obj.(*api.Pod)
		change(pod)
		observe(pod)
	})
	if err != nil {
		panic(err)
	}
}

func (n *nodeModel) write(prefix, ns, name string, out runtime.Object, change func(runtime.Object)) error {
	return n.srv.store.tables[prefix].GuaranteedUpdate(context.Background(), storeKey(prefix, ns, name), out, false, nil,
		storage.SimpleUpdate(func(obj runtime.Object) (runtime.Object, error) {
			change(obj)
			return obj, nil
		}), nil)
}

func setReady(pod *api.Pod, ready bool) {
	reason, message := "", ""
	if !ready {
		var names []string
		for _, c := range pod.Spec.Containers {
			names = append(names, c.Name)
		}
		reason, message = "ContainersNotReady", fmt.Sprintf("containers with unready status: [%s]", strings.Join(names, " "))
	}
	setCondition(pod, api.ContainersReady, ready, reason, message)
	if ready {
		ready, reason, message = gatesReady(pod)
	}
	setCondition(pod, api.PodReady, ready, reason, message)
}

const podReadyToStart api.PodConditionType = "PodReadyToStartContainers"

// conditionOrder is the kubelet's.
var conditionOrder = []api.PodConditionType{podReadyToStart, api.PodInitialized, api.PodReady, api.ContainersReady, api.PodScheduled}

func setCondition(pod *api.Pod, kind api.PodConditionType, yes bool, reason, message string) {
	status := api.ConditionFalse
	if yes {
		status = api.ConditionTrue
	}
	all := map[api.PodConditionType]api.PodCondition{}
	for _, c := range pod.Status.Conditions {
		all[c.Type] = c
	}
	c, ok := all[kind]
	if !ok || c.Status != status {
		c.LastTransitionTime = metav1.Now()
	}
	c.Type, c.Status, c.Reason, c.Message = kind, status, reason, message
	observeCondition(&c, pod)
	all[kind] = c
	foreign := slices.DeleteFunc(slices.Clone(pod.Status.Conditions), func(c api.PodCondition) bool { return slices.Contains(conditionOrder, c.Type) })
	pod.Status.Conditions = nil
	for _, k := range conditionOrder {
		if c, ok := all[k]; ok {
			pod.Status.Conditions = append(pod.Status.Conditions, c)
		}
	}
	pod.Status.Conditions = append(pod.Status.Conditions, foreign...)
}
