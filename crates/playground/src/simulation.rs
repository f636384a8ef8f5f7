//! A cluster and the command lines that run in it.

use crate::command::Command;
use crate::limits::{Limit, LimitMet, Limits, Meter};
use crate::records::Moment;
use crate::shell::Job;
use rollscope_cluster::apiserver::store::Change;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::injection::Injected;
use rollscope_cluster::time::SimTime;
use rollscope_cluster::trace::Step;
use rollscope_kubectl::{Files, Process, arguments};
use rollscope_manifest::lint::find_slip;
use std::rc::Rc;

/// The result of a command so far.
#[derive(Clone, Debug)]
pub enum Done {
    /// A command line, which may still be running.
    Kubectl(Rc<Job>),
    Injected {
        at: SimTime,
        /// Number of Pods that the injection acted on. 0 if it was not about Pods.
        pods: usize,
        /// Number of other Pods, whose eviction was refused.
        refused: usize,
    },
    Interrupted,
}

impl Done {
    /// Returns what a kubectl command has printed on standard error, if it failed.
    pub fn error(&self) -> Option<String> {
        let Done::Kubectl(process) = self else { return None };
        let has_failed = process.exit.is_some_and(|exit| exit != 0);
        has_failed.then(|| process.err.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join("\n"))
    }
}

/// Clone it to be able to return to its present moment.
#[derive(Clone, Debug)]
pub struct Simulation {
    pub cluster: Cluster,
    /// The results of all commands, in order.
    pub done: Vec<Done>,
    /// Number of steps that the cluster has made.
    pub steps: usize,
    /// The files that command lines have written.
    pub(crate) files: Files,
    /// Indices in `done` of kubectl commands that are still running.
    running: Vec<usize>,
    /// Changes since the last call of `take_changes`.
    changes: Vec<Change>,
    limits: Limits,
    pub(crate) meter: Meter,
}

impl Simulation {
    /// Creates a cluster at time zero and runs it until nothing more is due at that time. One from a snapshot starts as it is.
    pub fn new(config: &ClusterConfig) -> Simulation {
        let cluster = Cluster::new(config);
        let mut simulation = Simulation {
            cluster,
            done: Vec::new(),
            steps: 0,
            files: Files::default(),
            running: Vec::new(),
            changes: Vec::new(),
            limits: config.limits,
            meter: Meter::default(),
        };
        if config.snapshot.is_some() {
            simulation.meter.count_writes(&simulation.cluster.store().as_creations(), &simulation.cluster);
        } else {
            while simulation.step(SimTime::START).is_some() {}
        }
        simulation
    }

    /// Makes the next step of the cluster. If none is due by `until`, sets the clock to `until` and returns `None`.
    ///
    /// At a limit, it returns `None` and the clock stands still.
    pub fn step(&mut self, until: SimTime) -> Option<Step> {
        while self.limit().is_none() {
            let process_due = self.next_process_due().map(|due| due.max(self.cluster.now())).filter(|&due| due <= until);
            if process_due.is_some_and(|due| self.let_commands_go_first(due)) {
                continue;
            }
            if let Some(step) = self.cluster.step(process_due.unwrap_or(until)) {
                self.steps += 1;
                self.meter.count_step(&step, &self.cluster);
                self.poll_and_count();
                return Some(step);
            }
            let Some(process_due) = process_due else {
                // How often this happens depends on the caller, so it must not count as work.
                self.poll();
                return None;
            };
            self.meter.count_scan(self.cluster.store());
            self.poll_and_count();
            assert!(
                self.next_process_due().is_none_or(|next| next > process_due) || self.cluster.next_due() == Some(process_due),
                "a command that was polled when due waits for a later time, or for the cluster"
            );
        }
        None
    }

    /// Returns the limit at which the simulation has stopped.
    pub fn limit(&self) -> Option<LimitMet> {
        self.meter.limit(&self.limits, &self.cluster, self.done.len())
    }

    /// Returns the work since the start, in the units of `Limits::work`.
    pub fn work(&self) -> u64 {
        self.meter.work()
    }

    /// Returns whether a command that is planned for a time can still be given. One that asks for fewer Pods lets a stopped simulation go on.
    pub(crate) fn reaches(&self, time: SimTime) -> bool {
        self.limit().is_none_or(|met| met.at == time && !matches!(met.limit, Limit::Work | Limit::Steps))
    }

    pub fn moment(&self) -> Moment {
        Moment { steps: self.steps, inputs: self.done.len() }
    }

    /// Returns `None` if nothing will ever happen without another command, as at a limit.
    pub fn next_due(&self) -> Option<SimTime> {
        self.cluster.next_due().into_iter().chain(self.next_process_due()).min().filter(|_| self.limit().is_none())
    }

    /// Runs a command now. The caller must have made all steps that are due now.
    pub fn run(&mut self, command: &Command) {
        let args = |line: &str| arguments(line).unwrap_or_default();
        self.meter.count_command(command, self.cluster.store());
        let read = self.cluster.objects_read.get();
        let cluster = &mut self.cluster;
        let done = match command {
            Command::Apply(manifest) => {
                let line = "kubectl apply -f -";
                let process = Process::start(cluster, line, &args(line), Some(manifest.text()));
                let mut job = Job::adopt(cluster, process);
                let slip = job.exit.filter(|exit| *exit != 0).and_then(|_| find_slip(manifest.text()));
                job.hint = slip.or(job.hint).or_else(|| manifest.note(cluster));
                Done::Kubectl(Rc::new(job))
            }
            Command::Kubectl(line) => {
                let status = self.done.iter().rev().find_map(|done| if let Done::Kubectl(job) = done { Some(job.exit) } else { None });
                Done::Kubectl(Rc::new(Job::start(cluster, &mut self.files, status.unwrap_or(Some(0)), line)))
            }
            Command::Edit { line, saved } => {
                let process = Process::finish_edit(cluster, line, &args(line), saved);
                Done::Kubectl(Rc::new(Job::adopt(cluster, process)))
            }
            Command::Inject(inject) => {
                let Injected { pods, refused } = cluster.inject(&inject.injection);
                Done::Injected { at: cluster.now(), pods, refused }
            }
            Command::Interrupt => {
                self.interrupt();
                Done::Interrupted
            }
        };
        if let Done::Kubectl(process) = &done {
            self.meter.count_output(process, 0);
        }
        if is_running(&done) {
            self.running.push(self.done.len());
        }
        self.done.push(done);
        self.poll();
        self.meter.count_reads(self.cluster.objects_read.get() - read);
    }

    /// Runs a command, and the rest of its line as far as that goes without waiting.
    pub(crate) fn run_whole(&mut self, command: &Command) {
        let now = self.cluster.now();
        self.run(command);
        let goes_on = |done: &Done| matches!(done, Done::Kubectl(job) if job.next_due() == Some(now));
        while self.done.last().is_some_and(goes_on) && self.step(now).is_some() {}
    }

    fn interrupt(&mut self) {
        let now = self.cluster.now();
        if let Some(index) = self.running.pop()
            && let Done::Kubectl(process) = &mut self.done[index]
        {
            Rc::make_mut(process).interrupt(now);
        }
    }

    /// Returns whether a command that is still running has printed more or ended in a later state of the same run.
    pub(crate) fn has_more_output_in(&self, later: &Simulation) -> bool {
        let progress = |done: &Done| match done {
            Done::Kubectl(process) => (process.out.len(), process.err.len(), process.exit),
            Done::Injected { .. } | Done::Interrupted => Default::default(),
        };
        self.running.iter().any(|&index| later.done.get(index).map(progress) != self.done.get(index).map(progress))
    }

    /// Returns all changes of objects since the last call, in order.
    pub fn take_changes(&mut self) -> Vec<Change> {
        std::mem::take(&mut self.changes)
    }

    /// Polls the commands that act at the very start of an instant, unless the cluster has earlier steps. Returns whether it polled any.
    fn let_commands_go_first(&mut self, instant: SimTime) -> bool {
        let mut has_polled = false;
        for &index in &self.running {
            if let Done::Kubectl(process) = &mut self.done[index]
                && process.goes_first()
                && process.next_due() == Some(instant)
                && self.cluster.skip_to(instant)
            {
                Rc::make_mut(process).poll(&mut self.cluster, &mut self.files, &[]);
                has_polled = true;
            }
        }
        has_polled
    }

    pub(crate) fn running_jobs(&self) -> impl Iterator<Item = &Rc<Job>> {
        self.running.iter().filter_map(|&index| match &self.done[index] {
            Done::Kubectl(process) => Some(process),
            Done::Injected { .. } | Done::Interrupted => None,
        })
    }

    fn next_process_due(&self) -> Option<SimTime> {
        self.running_jobs().filter_map(|job| job.next_due()).min()
    }

    fn poll_and_count(&mut self) {
        let read = self.cluster.objects_read.get();
        self.meter.count_polls(self.running.len(), 0);
        self.poll();
        self.meter.count_reads(self.cluster.objects_read.get() - read);
    }

    /// Notifies running commands of changes until they make no more changes themselves.
    fn poll(&mut self) {
        let mut changes = self.cluster.take_changes();
        loop {
            for &index in &self.running {
                if let Done::Kubectl(process) = &mut self.done[index] {
                    let printed = process.printed;
                    Rc::make_mut(process).poll(&mut self.cluster, &mut self.files, &changes);
                    self.meter.count_output(process, printed);
                }
            }
            let done = &self.done;
            self.running.retain(|&index| is_running(&done[index]));
            let made = self.cluster.take_changes();
            if changes.is_empty() && made.is_empty() {
                return;
            }
            self.meter.count_writes(&changes, &self.cluster);
            self.meter.count_polls(self.running.len(), changes.len());
            if self.changes.is_empty() {
                self.changes = changes
            } else {
                self.changes.extend(changes)
            }
            changes = made;
        }
    }
}

fn is_running(done: &Done) -> bool {
    matches!(done, Done::Kubectl(process) if process.exit.is_none())
}
