// Written by surface.mjs. Nothing here is called: it only has to compile.

use quorate_lab::check::guarantees::GuaranteeViolation;
use quorate_lab::check::guarantees::Staleness;
use quorate_lab::check::guarantees::SessionGuaranteeReport;
use quorate_lab::check::guarantees::SessionGuaranteeChecker;
use quorate_lab::check::linear::moments::Event;
use quorate_lab::check::linear::ClientHistoryChecker;
use quorate_lab::check::linear::ConsistencyChecker;
use quorate_lab::check::linear::IncrementalHistoryCheck;
use quorate_lab::check::linear::HistoryNames;
use quorate_lab::check::linear::Model;
use quorate_lab::check::linear::Object;
use quorate_lab::check::linear::State;
use quorate_lab::check::linear::Lineariser;
use quorate_lab::check::linear::OnlineVerdict;
use quorate_lab::check::linear::InconclusiveRange;
use quorate_lab::check::linear::Texts;
use quorate_lab::check::linear::Budget;
use quorate_lab::check::linear::Limit;
use quorate_lab::check::linear::LinearizabilityVerdict;
use quorate_lab::check::linear::LinearizabilityViolation;
use quorate_lab::check::linear::LinearizabilityCheck;
use quorate_lab::check::linear::LinearizabilityReport;
use quorate_lab::check::linear::Datum;
use quorate_lab::check::linear::ObjectOperation;
use quorate_lab::check::linear::ObjectResponse;
use quorate_lab::check::linear::Call;
use quorate_lab::check::stage::FakeCluster;
use quorate_lab::check::Agreement;
use quorate_lab::check::AllPrepared;
use quorate_lab::check::NoConflictingVotes;
use quorate_lab::check::ChosenStable;
use quorate_lab::check::CommitAgreement;
use quorate_lab::check::ClientAnswered;
use quorate_lab::check::CompetingBallots;
use quorate_lab::check::CoveragePoint;
use quorate_lab::check::KnownToAll;
use quorate_lab::check::LeaderReplaced;
use quorate_lab::check::ElectionSafety;
use quorate_lab::check::Eventually;
use quorate_lab::check::Goals;
use quorate_lab::check::RecoveryPhase;
use quorate_lab::check::Sometimes;
use quorate_lab::check::TooShortTimeout;
use quorate_lab::check::WaitState;
use quorate_lab::check::LeaderAppendOnly;
use quorate_lab::check::LeaderCompleteness;
use quorate_lab::check::LeaseExclusion;
use quorate_lab::check::NoLateWrites;
use quorate_lab::check::LockGranted;
use quorate_lab::check::LogMatching;
use quorate_lab::check::Monitor;
use quorate_lab::check::MutualExclusion;
use quorate_lab::check::NoFork;
use quorate_lab::check::NoGap;
use quorate_lab::check::NoNeedlessAbort;
use quorate_lab::check::NoReversal;
use quorate_lab::check::NoStarvation;
use quorate_lab::check::P2c;
use quorate_lab::check::AllParticipantsDecide;
use quorate_lab::check::Serializable;
use quorate_lab::check::StaleRead;
use quorate_lab::check::ProgressRequirements;
use quorate_lab::check::TimelyDecision;
use quorate_lab::check::TimelyElection;
use quorate_lab::check::TimelyPropagation;
use quorate_lab::check::TimelyReplies;
use quorate_lab::check::Validity;
use quorate_lab::check::RegisterWriteTracker;
use quorate_lab::check::Versions;
use quorate_lab::check::WellBehaved;
use quorate_lab::check::Property;
use quorate_lab::check::PropertyState;
use quorate_lab::explore::BoundedSystem;
use quorate_lab::explore::Bounds;
use quorate_lab::explore::ExploredEvent;
use quorate_lab::explore::Constant;
use quorate_lab::explore::Constants;
use quorate_lab::explore::ExploreError;
use quorate_lab::explore::Counts;
use quorate_lab::explore::ExplorationStatus;
use quorate_lab::explore::ExploredStep;
use quorate_lab::explore::Explorer;
use quorate_lab::explore::Limits;
use quorate_lab::explore::PropertyDiscovery;
use quorate_lab::explore::Specification;
use quorate_lab::explore::Quorums;
use quorate_lab::explore::Action;
use quorate_lab::explore::Expect;
use quorate_lab::explore::StateProperty;
use quorate_lab::explore::SuccessorBuffer;
use quorate_lab::explore::Symmetry;
use quorate_lab::explore::System;
use quorate_lab::machines::Kv;
use quorate_lab::machines::Lock;
use quorate_lab::machines::Locks;
use quorate_lab::machines::LogClock;
use quorate_lab::machines::Machine;
use quorate_lab::machines::MachineChoice;
use quorate_lab::machines::MachineKind;
use quorate_lab::machines::MachineSetup;
use quorate_lab::machines::FileSystemItem;
use quorate_lab::machines::Namespace;
use quorate_lab::machines::Sessions;
use quorate_lab::machines::Shard;
use quorate_lab::machines::ShardPlacement;
use quorate_lab::model::declare::Settable;
use quorate_lab::model::declare::TimerVisibility;
use quorate_lab::model::declare::StorageLocation;
use quorate_lab::model::lang::Punctuation;
use quorate_lab::model::lang::Lang;
use quorate_lab::model::lang::Text;
use quorate_lab::model::lang::LocalizedDisplay;
use quorate_lab::model::lie::Lie;
use quorate_lab::model::lie::Forgery;
use quorate_lab::model::lie::Forge;
use quorate_lab::model::picture::Layout;
use quorate_lab::model::picture::NodeGroup;
use quorate_lab::model::picture::NodeShape;
use quorate_lab::model::picture::GroupArrangement;
use quorate_lab::model::picture::GroupFrame;
use quorate_lab::model::picture::LogDisplay;
use quorate_lab::model::picture::MessageLabelTemplate;
use quorate_lab::model::picture::Card;
use quorate_lab::model::picture::NodeCardRow;
use quorate_lab::model::picture::Chip;
use quorate_lab::model::Ballot;
use quorate_lab::model::CellState;
use quorate_lab::model::StateCell;
use quorate_lab::model::Expr;
use quorate_lab::model::Arg;
use quorate_lab::model::ArgKind;
use quorate_lab::model::Fact;
use quorate_lab::model::Milli;
use quorate_lab::model::NoticeLevel;
use quorate_lab::model::Packed;
use quorate_lab::model::RuleSpec;
use quorate_lab::model::Fingerprint;
use quorate_lab::model::NodeId;
use quorate_lab::model::NodeSet;
use quorate_lab::model::Index;
use quorate_lab::model::Inspection;
use quorate_lab::model::InspectorField;
use quorate_lab::model::Lease;
use quorate_lab::model::Mass;
use quorate_lab::model::QuorumProgress;
use quorate_lab::model::RegisterVersion;
use quorate_lab::model::ResourceAccess;
use quorate_lab::model::InternedText;
use quorate_lab::model::Entry;
use quorate_lab::model::EntryId;
use quorate_lab::model::Log;
use quorate_lab::model::LogBase;
use quorate_lab::model::Term;
use quorate_lab::model::Names;
use quorate_lab::model::ClientId;
use quorate_lab::model::ClientOperation;
use quorate_lab::model::Command;
use quorate_lab::model::Key;
use quorate_lab::model::Op;
use quorate_lab::model::Outcome;
use quorate_lab::model::RequestId;
use quorate_lab::model::Value;
use quorate_lab::model::PredictedMetric;
use quorate_lab::model::InconclusivePeriod;
use quorate_lab::model::MissedDeadline;
use quorate_lab::model::PropertyKind;
use quorate_lab::model::PropertyResult;
use quorate_lab::model::PropertyStatus;
use quorate_lab::model::ActiveConfiguration;
use quorate_lab::model::Durable;
use quorate_lab::model::Effect;
use quorate_lab::model::Effects;
use quorate_lab::model::Input;
use quorate_lab::model::Message;
use quorate_lab::model::Protocol;
use quorate_lab::model::Setup;
use quorate_lab::model::StepContext;
use quorate_lab::model::TimerKind;
use quorate_lab::model::WithLog;
use quorate_lab::model::Phase;
use quorate_lab::model::Rule;
use quorate_lab::model::ChoiceSpec;
use quorate_lab::model::Setting;
use quorate_lab::model::SettingGroup;
use quorate_lab::model::SettingKind;
use quorate_lab::model::SettingValue;
use quorate_lab::model::Settings;
use quorate_lab::model::ForkEvidence;
use quorate_lab::model::SignedVote;
use quorate_lab::model::VoteLock;
use quorate_lab::model::Byzantine;
use quorate_lab::model::Citation;
use quorate_lab::model::EpochSpec;
use quorate_lab::model::Flaw;
use quorate_lab::model::MessageSpec;
use quorate_lab::model::MessageTone;
use quorate_lab::model::OverlapRequirement;
use quorate_lab::model::PhaseSpec;
use quorate_lab::model::RoleSpec;
use quorate_lab::model::Spec;
use quorate_lab::model::TimerSpec;
use quorate_lab::model::LocalTime;
use quorate_lab::model::Span;
use quorate_lab::model::SpanRange;
use quorate_lab::model::Time;
use quorate_lab::model::Latency;
use quorate_lab::model::Manner;
use quorate_lab::model::Site;
use quorate_lab::model::Topology;
use quorate_lab::model::TopologySupport;
use quorate_lab::model::StoredRegister;
use quorate_lab::model::Transaction;
use quorate_lab::model::TransactionStage;
use quorate_lab::model::Path;
use quorate_lab::model::TreeOp;
use quorate_lab::model::CausalContext;
use quorate_lab::model::Version;
use quorate_lab::model::VersionVector;
use quorate_lab::model::PropertySpec;
use quorate_lab::model::Violation;
use quorate_lab::model::Witness;
use quorate_lab::model::Weight;
use quorate_lab::quorum::spec::QuorumQuery;
use quorate_lab::quorum::spec::SpecError;
use quorate_lab::quorum::spec::RuleQuery;
use quorate_lab::quorum::QuorumAnalysisError;
use quorate_lab::quorum::HaltAndForkSets;
use quorate_lab::quorum::IntersectionCheck;
use quorate_lab::quorum::MinimalQuorumStats;
use quorate_lab::quorum::PreferenceList;
use quorate_lab::quorum::Ring;
use quorate_lab::quorum::Stake;
use quorate_lab::quorum::Strategy;
use quorate_lab::quorum::StrategyOptimizer;
use quorate_lab::quorum::Measure;
use quorate_lab::quorum::NodeCost;
use quorate_lab::quorum::StrategyRequest;
use quorate_lab::quorum::QuorumCrashTolerance;
use quorate_lab::quorum::Tally;
use quorate_lab::quorum::VoteResult;
use quorate_lab::quorum::PhaseAnalysis;
use quorate_lab::quorum::PhasePairOverlap;
use quorate_lab::quorum::QuorumAnalysis;
use quorate_lab::quorum::SystemParameter;
use quorate_lab::quorum::WellKnownSystem;
use quorate_lab::sim::PlannedReconfiguration;
use quorate_lab::sim::ReconfigurationMethod;
use quorate_lab::sim::Client;
use quorate_lab::sim::ClientPlan;
use quorate_lab::sim::History;
use quorate_lab::sim::Operation;
use quorate_lab::sim::Pace;
use quorate_lab::sim::WorkloadKind;
use quorate_lab::sim::Clock;
use quorate_lab::sim::EpochCost;
use quorate_lab::sim::Delay;
use quorate_lab::sim::Executor;
use quorate_lab::sim::ActiveFaults;
use quorate_lab::sim::ManualAction;
use quorate_lab::sim::Frame;
use quorate_lab::sim::InFlightMessage;
use quorate_lab::sim::NodeFrame;
use quorate_lab::sim::Health;
use quorate_lab::sim::Timer;
use quorate_lab::sim::MessageName;
use quorate_lab::sim::MessageSelector;
use quorate_lab::sim::MessageRecordSearch;
use quorate_lab::sim::MessageRecords;
use quorate_lab::sim::Envelope;
use quorate_lab::sim::CompletedQuorum;
use quorate_lab::sim::Nodes;
use quorate_lab::sim::ObservedClientEvent;
use quorate_lab::sim::ObservedStep;
use quorate_lab::sim::Observer;
use quorate_lab::sim::Network;
use quorate_lab::sim::Plan;
use quorate_lab::sim::Queue;
use quorate_lab::sim::RandomSource;
use quorate_lab::sim::RandomStream;
use quorate_lab::sim::LossReason;
use quorate_lab::sim::Record;
use quorate_lab::sim::RecordDetail;
use quorate_lab::sim::RecordKind;
use quorate_lab::sim::TimerNoEffectReason;
use quorate_lab::sim::RecordFilter;
use quorate_lab::sim::Recorder;
use quorate_lab::sim::Fault;
use quorate_lab::sim::FaultKind;
use quorate_lab::sim::Progress;
use quorate_lab::sim::RunPosition;
use quorate_lab::sim::SimulatedRun;
use quorate_lab::sim::Timeline;
use quorate_lab::sim::Trace;
use quorate_lab::sim::World;
use quorate_lab::sim::Writes;
use quorate_protocols::catalogue::Assumption;
use quorate_protocols::catalogue::TimeoutBudget;
use quorate_protocols::catalogue::Protocols;
use quorate_protocols::catalogue::Problem;
use quorate_protocols::catalogue::Listed;
use quorate_protocols::catalogue::Details;
use quorate_protocols::catalogue::ProtocolSummary;
use quorate_protocols::catalogue::UnguaranteedProperty;
use quorate_protocols::catalogue::UnmetConditionFn;
use quorate_protocols::catalogue::PredictedMetricsFn;
use quorate_protocols::locking::messages::Acquire;
use quorate_protocols::locking::messages::Release;
use quorate_protocols::locking::messages::Granted;
use quorate_protocols::locking::messages::Held;
use quorate_protocols::locking::messages::Released;
use quorate_protocols::locking::messages::Redirect;
use quorate_protocols::locking::messages::Open;
use quorate_protocols::locking::messages::Opened;
use quorate_protocols::locking::messages::Write;
use quorate_protocols::locking::messages::Stored;
use quorate_protocols::locking::messages::Refused;
use quorate_protocols::locking::CriticalSection;
use quorate_protocols::locking::HeldLease;
use quorate_protocols::locking::LockActions;
use quorate_protocols::locking::Role;
use quorate_protocols::locking::Storage;
use quorate_protocols::locking::Why;
use quorate_protocols::locking::LockNodeRoles;
use quorate_protocols::locking::LockingConfig;
use quorate_protocols::locking::Disk;
use quorate_protocols::locking::LockDiskWrite;
use quorate_protocols::locking::Locking;
use quorate_protocols::abd::Answer;
use quorate_protocols::abd::Query;
use quorate_protocols::abd::Store;
use quorate_protocols::abd::Tagged;
use quorate_protocols::abd::Flaws;
use quorate_protocols::abd::Set;
use quorate_protocols::abd::Config;
use quorate_protocols::abd::Abd;
use quorate_protocols::average::properties::MeanAtRisk;
use quorate_protocols::average::properties::ValuesConverge;
use quorate_protocols::average::properties::MeanMoved;
use quorate_protocols::average::properties::MeanPreserved;
use quorate_protocols::average::Graph;
use quorate_protocols::average::Shape;
use quorate_protocols::average::Share;
use quorate_protocols::average::Links;
use quorate_protocols::average::Scheme;
use quorate_protocols::average::Start;
use quorate_protocols::average::Push;
use quorate_protocols::average::Average;
use quorate_protocols::caspaxos::properties::ChangeChain;
use quorate_protocols::caspaxos::Accept;
use quorate_protocols::caspaxos::Accepted;
use quorate_protocols::caspaxos::Nack;
use quorate_protocols::caspaxos::Prepare;
use quorate_protocols::caspaxos::Promise;
use quorate_protocols::caspaxos::Register;
use quorate_protocols::caspaxos::CasPaxos;
use quorate_protocols::commit::Cost;
use quorate_protocols::commit::AcceptorRecord;
use quorate_protocols::commit::Outcomes;
use quorate_protocols::commit::ParticipantState;
use quorate_protocols::commit::Conflict;
use quorate_protocols::commit::Variant;
use quorate_protocols::commit::TransactionInfo;
use quorate_protocols::commit::TwoPhase;
use quorate_protocols::commit::ThreePhase;
use quorate_protocols::commit::PaxosCommit;
use quorate_protocols::dynamic_voting::DynamicVoting;
use quorate_protocols::lock_service::properties::TokensRise;
use quorate_protocols::lock_service::LockService;
use quorate_protocols::majority_lock::MajorityLock;
use quorate_protocols::majority_lock::Granting;
use quorate_protocols::multi_paxos::properties::LeaderOrderBroken;
use quorate_protocols::multi_paxos::Candidate;
use quorate_protocols::multi_paxos::Report;
use quorate_protocols::multi_paxos::Leader;
use quorate_protocols::multi_paxos::Proposal;
use quorate_protocols::multi_paxos::ChosenSlotsReport;
use quorate_protocols::multi_paxos::Chosen;
use quorate_protocols::multi_paxos::Heard;
use quorate_protocols::multi_paxos::Heartbeat;
use quorate_protocols::multi_paxos::Learn;
use quorate_protocols::multi_paxos::Slots;
use quorate_protocols::multi_paxos::Snapshot;
use quorate_protocols::multi_paxos::MultiPaxos;
use quorate_protocols::multi_paxos::Node;
use quorate_protocols::multi_paxos::Office;
use quorate_protocols::paxos::Paxos;
use quorate_protocols::pbft::Pbft;
use quorate_protocols::primary_backup::properties::AcknowledgedWritesSurvive;
use quorate_protocols::primary_backup::properties::LogsConverge;
use quorate_protocols::primary_backup::properties::OnePrimary;
use quorate_protocols::primary_backup::Deposed;
use quorate_protocols::primary_backup::Missing;
use quorate_protocols::primary_backup::Ship;
use quorate_protocols::primary_backup::Shipped;
use quorate_protocols::primary_backup::PrimaryBackup;
use quorate_protocols::raft::PreCandidate;
use quorate_protocols::raft::Follower;
use quorate_protocols::raft::ConfigHistory;
use quorate_protocols::raft::LoggedConfig;
use quorate_protocols::raft::AppendEntries;
use quorate_protocols::raft::Appended;
use quorate_protocols::raft::Entries;
use quorate_protocols::raft::InstallSnapshot;
use quorate_protocols::raft::PreVote;
use quorate_protocols::raft::PreVoted;
use quorate_protocols::raft::Rejected;
use quorate_protocols::raft::RequestVote;
use quorate_protocols::raft::TimeoutNow;
use quorate_protocols::raft::Voted;
use quorate_protocols::raft::Raft;
use quorate_protocols::raft::HeartbeatRounds;
use quorate_protocols::raft::LeaderReadMode;
use quorate_protocols::raft::Server;
use quorate_protocols::raft::ChangesBy;
use quorate_protocols::raft::ReadsBy;
use quorate_protocols::raft::Transfer;
use quorate_protocols::replicated_commit::properties::PerGroupProperty;
use quorate_protocols::replicated_commit::Ended;
use quorate_protocols::replicated_commit::Inquire;
use quorate_protocols::replicated_commit::Vote;
use quorate_protocols::replicated_commit::ReplicatedCommit;
use quorate_protocols::replicated_commit::Leading;
use quorate_protocols::tendermint::Tendermint;
use quorate_protocols::versions::properties::NoAcknowledgedWriteLost;
use quorate_protocols::versions::properties::Converges;
use quorate_protocols::versions::properties::ReplicasReconverge;
use quorate_protocols::versions::properties::VectorsGrow;
use quorate_protocols::versions::Digest;
use quorate_protocols::versions::Get;
use quorate_protocols::versions::Got;
use quorate_protocols::versions::Named;
use quorate_protocols::versions::Purpose;
use quorate_protocols::versions::Put;
use quorate_protocols::versions::Conflicts;
use quorate_protocols::versions::VersionStore;
use quorate_protocols::vote::properties::VotersLearnOutcome;
use quorate_protocols::vote::properties::DecisionsHaveEnoughVotes;
use quorate_protocols::vote::Motions;
use quorate_protocols::vote::Ask;
use quorate_protocols::vote::Decision;
use quorate_protocols::vote::MotionRecord;
use quorate_protocols::zab::properties::GlobalPrimaryOrder;
use quorate_protocols::zab::properties::Integrity;
use quorate_protocols::zab::properties::LocalPrimaryOrder;
use quorate_protocols::zab::properties::PrimaryIntegrity;
use quorate_protocols::zab::properties::TotalOrder;
use quorate_protocols::zab::HistoryPosition;
use quorate_protocols::zab::Zxid;
use quorate_protocols::zab::Looking;
use quorate_protocols::zab::Body;
use quorate_protocols::zab::ElectionState;
use quorate_protocols::zab::FollowerInfo;
use quorate_protocols::zab::Notification;
use quorate_protocols::zab::Packet;
use quorate_protocols::zab::Zab;
use quorate_protocols::zab::Reads;
use quorate::ask::Export;
use quorate::ask::TraceFormat;
use quorate::ask::Job;
use quorate::ask::ApiError;
use quorate::ask::Run;
use quorate::class::Attempt;
use quorate::class::Grades;
use quorate::class::GradingProblem;
use quorate::class::LessonSource;
use quorate::class::Person;
use quorate::class::Grading;
use quorate::class::StudentWork;
use quorate::compare::RunMetrics;
use quorate::compare::OutcomeCounts;
use quorate::compare::RequestOutcome;
use quorate::compare::RequestOutcomes;
use quorate::compare::ComparedProtocol;
use quorate::compare::Comparison;
use quorate::course::Exercise;
use quorate::course::TestCheck;
use quorate::course::TestFailure;
use quorate::course::TestReport;
use quorate::course::Test;
use quorate::draw::LaneRenderer;
use quorate::draw::Colour;
use quorate::draw::MessageLabel;
use quorate::draw::Pen;
use quorate::draw::StrokeStyle;
use quorate::draw::TextStyle;
use quorate::draw::Picture;
use quorate::draw::PictureContent;
use quorate::draw::PictureSubject;
use quorate::draw::Clocks;
use quorate::draw::ClusterDiagram;
use quorate::draw::DiagramInput;
use quorate::draw::DiagramMention;
use quorate::draw::Drawing;
use quorate::draw::InteractiveItem;
use quorate::draw::SequenceStepId;
use quorate::draw::TapTarget;
use quorate::draw::Theme;
use quorate::draw::Flights;
use quorate::draw::Look;
use quorate::history::recording::Reader;
use quorate::history::BadHistory;
use quorate::history::AlternativeInitialValue;
use quorate::history::Findings;
use quorate::history::Options;
use quorate::history::Format;
use quorate::scenario::Claim;
use quorate::scenario::ClaimBound;
use quorate::scenario::DecisionScope;
use quorate::scenario::EventPattern;
use quorate::scenario::FaultSelector;
use quorate::scenario::OccurrenceIndex;
use quorate::scenario::ClaimResult;
use quorate::scenario::StoryCheckResult;
use quorate::scenario::StoryChecker;
use quorate::scenario::StoryProblem;
use quorate::scenario::FoundInput;
use quorate::scenario::InputError;
use quorate::scenario::StepPresentation;
use quorate::scenario::View;
use quorate::scenario::Parameter;
use quorate::scenario::QuorumNotation;
use quorate::scenario::Legend;
use quorate::scenario::Recording;
use quorate::scenario::SweepSpec;
use quorate::scenario::SweepStatistic;
use quorate::scenario::Fork;
use quorate::scenario::SecondProtocol;
use quorate::scenario::Handout;
use quorate::scenario::StoryPosition;
use quorate::scenario::Goal;
use quorate::scenario::Question;
use quorate::scenario::ReaderTask;
use quorate::scenario::Solution;
use quorate::scenario::StoryStep;
use quorate::scenario::StoryTrigger;
use quorate::scenario::GalleryTour;
use quorate::scenario::LocalizedText;
use quorate::scenario::Planned;
use quorate::scenario::Scenario;
use quorate::script::sandbox::Interpreter;
use quorate::search::PathReplayError;
use quorate::search::Coverage;
use quorate::search::FailingSchedule;
use quorate::search::Finder;
use quorate::search::FinderStatus;
use quorate::search::Schedules;
use quorate::search::ShrinkResult;
use quorate::search::Shrinker;
use quorate::session::StoryProblems;
use quorate::session::StoryStepKind;
use quorate::session::SessionLoader;
use quorate::session::WallClock;
use quorate::session::DisplayedRun;
use quorate::session::Side;
use quorate::session::Edit;
use quorate::session::MessageAction;
use quorate::session::Intent;
use quorate::session::GoalProgress;
use quorate::session::NarrationView;
use quorate::session::QuestionResponse;
use quorate::session::Playback;
use quorate::session::Speed;
use quorate::session::Selection;
use quorate::session::TopologyEdit;
use quorate::session::DirtyFlags;
use quorate::session::Session;
use quorate::survive::ImportedCluster;
use quorate::survive::Attribute;
use quorate::survive::Cluster;
use quorate::survive::ClusterCapabilities;
use quorate::survive::FailedComponent;
use quorate::survive::FailureStep;
use quorate::survive::InterSiteLatency;
use quorate::survive::Member;
use quorate::survive::OptionKind;
use quorate::survive::OptionSpec;
use quorate::survive::ClusterPreset;
use quorate::survive::Advice;
use quorate::survive::FailureCategory;
use quorate::survive::FailureTableRow;
use quorate::survive::FaultToleranceReport;
use quorate::sweep::Axis;
use quorate::sweep::RandomizedField;
use quorate::sweep::SweepGroup;
use quorate::sweep::SweepMetric;
use quorate::sweep::TimedInterval;
use quorate::sweep::Sample;
use quorate::sweep::Sweep;
use quorate::task::CheckReport;
use quorate::task::CheckRequest;
use quorate::task::HistoryOperationBar;
use quorate::task::CompareReport;
use quorate::task::CompareRequest;
use quorate::task::Fate;
use quorate::task::Tone;
use quorate::task::Varied;
use quorate::task::WhatIfOrder;
use quorate::task::WhatIfReport;
use quorate::task::CounterexampleStep;
use quorate::task::ExploreReport;
use quorate::task::ExploreRequest;
use quorate::task::ExploreStatus;
use quorate::task::ExploreTarget;
use quorate::task::ExploredProperty;
use quorate::task::CounterexampleSize;
use quorate::task::FindPhase;
use quorate::task::FindReport;
use quorate::task::FindRequest;
use quorate::task::FoundCounterexample;
use quorate::task::OptimalStrategy;
use quorate::task::OptimalStrategyRequest;
use quorate::task::QuorumUsage;
use quorate::task::ReproducedResult;
use quorate::task::SweepReport;
use quorate::task::SweepRequest;
use quorate::task::SweepRow;
use quorate::task::QuorumSystemCost;
use quorate::task::QuorumSystemsRequest;
use quorate::task::SystemsReport;
use quorate::task::TaskRequest;
use quorate::task::TaskReport;
use quorate::task::TaskUpdate;
use quorate::task::Task;
use quorate::tell::CausalStep;
use quorate::tell::ExplanationTopic;
use quorate::tell::TopicExplanation;
use quorate::tell::NarrationStep;
use quorate::tell::NarrationSubject;
use quorate::tell::Narration;
use quorate::view::Arrow;
use quorate::view::Traffic;
use quorate::view::Caption;
use quorate::view::CaptionKind;
use quorate::view::CaptionMode;
use quorate::view::CheckStatus;
use quorate::view::StatusStyle;
use quorate::view::FaultBarRect;
use quorate::view::TimelineFaultBar;
use quorate::view::Curve;
use quorate::view::MessageColour;
use quorate::view::ComparableSummary;
use quorate::view::DecisionMarker;
use quorate::view::LaneHistory;
use quorate::view::LaneSegment;
use quorate::view::LaneState;
use quorate::view::Lanes;
use quorate::view::Tick;
use quorate::view::LeaderBar;
use quorate::view::LevelChart;
use quorate::view::LevelLine;
use quorate::view::LinearizationFinder;
use quorate::view::PartialLinearization;
use quorate::view::LinearizationRef;
use quorate::view::MemoryCell;
use quorate::view::MemoryOp;
use quorate::view::ClientLane;
use quorate::view::LinearizationPoints;
use quorate::view::OperationBar;
use quorate::view::OperationLanes;
use quorate::view::OperationState;
use quorate::view::StoredItem;
use quorate::view::StoredItemGroup;
use quorate::view::StoredItemRow;
use quorate::view::StoredVersion;
use quorate::view::TallyRing;
use quorate::view::TallyVoteState;
use quorate::view::VoterArc;
use quorate::view::TraceQuery;
use quorate::view::Asker;
use quorate::view::Place;
use quorate::view::Labels;
use quorate::view::Part;
use quorate::view::NodeMark;
use quorate::view::Inset;
use quorate::view::Seat;
use quorate::view::Summary;
use quorate_lab::check::stage::TEST_REQUIREMENTS as _;
use quorate_lab::model::DISPLAYED_VECTOR_ENTRIES_MAX as _;
use quorate_lab::model::DEFAULT_PRIORITY as _;
use quorate_lab::model::FILE_NAME_COUNT as _;
use quorate_protocols::locking::SERVER_ROLE_OFFSET as _;
use quorate_protocols::versions::properties::FALLBACK_STORES_HINT as _;
use quorate::cli::EXIT_BAD_INPUT as _;
use quorate::draw::AXIS_HEIGHT_PX as _;
use quorate::scenario::DEFAULT_NODE_COUNT as _;
use quorate::scenario::EDITABLE_FIELDS as _;
use quorate::scenario::PUBLISHED_EXPERIMENTS as _;
use quorate::scenario::DURATION_MIN as _;
use quorate::scenario::FAULT_END_MAX as _;
use quorate::scenario::MANUAL_ACTIONS_MAX as _;
use quorate::scenario::PUBLISHED_CASES_MAX as _;
use quorate::scenario::STORY_STEPS_MAX as _;
use quorate::scenario::CAPTION_CHARS_MAX as _;
use quorate::scenario::STUDENT_NAME_MAX as _;
use quorate::scenario::DIFFICULTY_MAX as _;
use quorate::scenario::CLIENT_REQUESTS_MAX as _;
use quorate::scenario::REQUEST_INTERVAL_MIN as _;
use quorate::scenario::RETRY_TIMEOUT_MIN as _;
use quorate::scenario::MIXTURE_COMPONENTS_MAX as _;
use quorate::scenario::PARETO_ALPHA_MIN as _;
use quorate::scenario::PARETO_ALPHA_MAX as _;
use quorate::survive::CLUSTER_PRESETS as _;
use quorate::view::TRAFFIC_BUCKET_PX as _;
use quorate::view::DEFAULT_FLIGHT_SECONDS as _;
use quorate_lab::model::LocalizedDisplay as _;
use quorate_lab::model::Punctuation as _;
use quorate::sweep::RunOutcome as _;

const fn is<T>(value: T) { std::mem::forget(value) }
fn any<T>() -> T { unreachable!() }

fn _0() { is::<PropertySpec>(quorate_lab::check::guarantees::READ_YOUR_WRITES) }
fn _1() { is::<PropertySpec>(quorate_lab::check::guarantees::MONOTONIC_READS) }
fn _2() { is::<PropertySpec>(quorate_lab::check::guarantees::MONOTONIC_WRITES) }
fn _3() { is::<PropertySpec>(quorate_lab::check::guarantees::WRITES_FOLLOW_READS) }
fn _4() { is::<&[&PropertySpec]>(&quorate_lab::check::guarantees::GUARANTEES) }
fn _5(a: GuaranteeViolation) { _ = GuaranteeViolation { guarantee: any::<&'static PropertySpec>(), read: any::<u32>(), others: any::<Vec<u32>>(), witness: any::<Witness>() } }
fn _6() where GuaranteeViolation: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _10(a: SessionGuaranteeReport) { _ = SessionGuaranteeReport { lapses: any::<Vec<GuaranteeViolation>>(), reads: any::<Vec<Staleness>>() } }
fn _11() where SessionGuaranteeReport: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _12(a: &[Operation], b: Time) { is::<SessionGuaranteeReport>(SessionGuaranteeReport::of(a, b)) }
fn _13(a: &SessionGuaranteeReport) { is::<[usize; 4]>(SessionGuaranteeReport::counts(a)) }
fn _14() where SessionGuaranteeChecker: Send + Sync {}
fn _15(a: &[Operation], b: Time) { is::<SessionGuaranteeChecker>(SessionGuaranteeChecker::new(a, b)) }
fn _16(a: &mut SessionGuaranteeChecker, b: &[Operation], c: usize) { is::<Option<SessionGuaranteeReport>>(SessionGuaranteeChecker::advance(a, b, c)) }
fn _19(a: &[(u32, u64, Option<u64>)]) { is::<Vec<Event>>(quorate_lab::check::linear::moments::ordered_events(a)) }
fn _20() where ClientHistoryChecker: Send + Sync + Clone + std::fmt::Debug + ConsistencyChecker {}
fn _21(a: Model) { is::<ClientHistoryChecker>(ClientHistoryChecker::new(a)) }
fn _22(a: Model) { is::<ClientHistoryChecker>(ClientHistoryChecker::thorough(a)) }
fn _23(a: Model, b: &History, c: Time) { is::<ClientHistoryChecker>(ClientHistoryChecker::of(a, b, c)) }
fn _24(a: &mut ClientHistoryChecker, b: Time, c: &Command) { is::<u32>(ClientHistoryChecker::called(a, b, c)) }
fn _25(a: &mut ClientHistoryChecker, b: Time, c: u32, d: Outcome) { is::<OnlineVerdict>(ClientHistoryChecker::returned(a, b, c, d)) }
const fn _26(a: &ClientHistoryChecker) { is::<&Lineariser>(ClientHistoryChecker::run(a)) }
fn _27(a: &ClientHistoryChecker) { is::<Option<(LinearizabilityViolation, Witness)>>(ClientHistoryChecker::witness(a)) }
fn _28<This: ConsistencyChecker>(a: &mut This, b: Time, c: &Command) { is::<OnlineVerdict>(<This as ConsistencyChecker>::called(a, b, c)) }
fn _29<This: ConsistencyChecker>(a: &mut This, b: Time, c: u32, d: Outcome) { is::<OnlineVerdict>(<This as ConsistencyChecker>::returned(a, b, c, d)) }
fn _30<This: ConsistencyChecker>(a: &This) { is::<u64>(<This as ConsistencyChecker>::copied(a)) }
fn _31<This: ConsistencyChecker>(a: &This) { is::<Option<Witness>>(<This as ConsistencyChecker>::witness(a)) }
fn _32<This: ConsistencyChecker>(a: &This) { is::<Option<Result<(), (u32, Time, Witness)>>>(<This as ConsistencyChecker>::settle(a)) }
fn _33() { struct This; impl ConsistencyChecker for This { fn called(self: &mut This, _: Time, _: &Command) -> OnlineVerdict { any() } fn returned(self: &mut This, _: Time, _: u32, _: Outcome) -> OnlineVerdict { any() } fn copied(self: &This) -> u64 { any() } fn witness(self: &This) -> Option<Witness> { any() } fn settle(self: &This) -> Option<Result<(), (u32, Time, Witness)>> { any() } } }
fn _34() where IncrementalHistoryCheck: Send + Sync + Clone + std::fmt::Debug {}
fn _35(a: Model, b: &History, c: Time) { is::<IncrementalHistoryCheck>(IncrementalHistoryCheck::new(a, b, c)) }
fn _36(a: &mut IncrementalHistoryCheck, b: &History, c: usize) { is::<bool>(IncrementalHistoryCheck::advance(a, b, c)) }
const fn _37(a: &IncrementalHistoryCheck) { is::<&ClientHistoryChecker>(IncrementalHistoryCheck::clients(a)) }
fn _38(a: &History, b: Model) { is::<(Vec<Call>, Vec<u32>)>(quorate_lab::check::linear::calls_from_history(a, b)) }
fn _40<This: HistoryNames>(a: &This, b: u32) { is::<String>(<This as HistoryNames>::process(a, b)) }
fn _41<This: HistoryNames>(a: &This, b: u32) { is::<Option<String>>(<This as HistoryNames>::key(a, b)) }
fn _42<This: HistoryNames>(a: &This, b: Datum) { is::<String>(<This as HistoryNames>::value(a, b)) }
fn _43<This: HistoryNames>(a: &This, b: u32, c: Lang) { is::<String>(<This as HistoryNames>::span(a, b, c)) }
fn _44() { struct This; impl HistoryNames for This { fn process(self: &This, _: u32) -> String { any() } fn key(self: &This, _: u32) -> Option<String> { any() } fn value(self: &This, _: Datum) -> String { any() } fn span(self: &This, _: u32, _: Lang) -> String { any() } } }
fn _45(a: &Call, b: Model, c: &dyn HistoryNames, d: Lang) { is::<String>(quorate_lab::check::linear::describe_call(a, b, c, d)) }
const fn _52(a: Model, b: ObjectOperation) { is::<bool>(Model::takes(a, b)) }
const fn _59(a: &Object) { is::<State>(Object::initial_state(a)) }
fn _60(a: &mut Object, b: State, c: u32, d: u32, e: ObjectOperation) { is::<(State, ObjectResponse)>(Object::apply(a, b, c, d, e)) }
fn _61(a: &mut Object, b: State, c: u32, d: u32, e: ObjectOperation) { is::<[Option<ObjectResponse>; 2]>(Object::read_only_responses(a, b, c, d, e)) }
fn _62(a: &mut Object, b: State, c: u32, d: u32, e: ObjectOperation, f: ObjectResponse) { is::<Option<State>>(Object::state_after_response(a, b, c, d, e, f)) }
fn _63(a: &Object, b: ObjectOperation, c: ObjectResponse) { is::<bool>(Object::is_read_only(a, b, c)) }
fn _64(a: &Object, b: ObjectOperation, c: ObjectResponse, d: ObjectResponse) { is::<bool>(Object::agrees(a, b, c, d)) }
fn _72(a: &mut Lineariser, b: u64, c: u32, d: u32, e: ObjectOperation) { is::<u32>(Lineariser::called(a, b, c, d, e)) }
fn _73(a: &mut Lineariser, b: u64, c: u32, d: ObjectResponse) { is::<OnlineVerdict>(Lineariser::returned(a, b, c, d)) }
fn _74(a: &mut Lineariser, b: u32) { is::<OnlineVerdict>(Lineariser::refused(a, b)) }
fn _75(a: &Lineariser) { is::<OnlineVerdict>(Lineariser::so_far(a)) }
fn _81(a: &Lineariser) { is::<Option<LinearizabilityViolation>>(Lineariser::failure(a)) }
fn _82(a: &Lineariser, b: Budget) { is::<LinearizabilityVerdict>(Lineariser::settle(a, b)) }
fn _83(a: OnlineVerdict) { match a { OnlineVerdict::Linearizable => {} OnlineVerdict::Undecided => {} OnlineVerdict::Not => {} } }
fn _84() where OnlineVerdict: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _85(a: InconclusiveRange) { _ = InconclusiveRange { from: any::<Event>(), until: any::<Option<Event>>() } }
fn _86() where InconclusiveRange: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _97(a: LinearizabilityVerdict) { match a { LinearizabilityVerdict::Linearizable { order: a, points: b } => { is::<Vec<u32>>(a); is::<Vec<Option<u64>>>(b) } LinearizabilityVerdict::Not { 0: a } => { is::<LinearizabilityViolation>(a) } LinearizabilityVerdict::Undecided => {} } }
fn _98() where LinearizabilityVerdict: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _99(a: LinearizabilityViolation) { _ = LinearizabilityViolation { key: any::<u32>(), stuck: any::<u32>(), prefix: any::<Vec<u32>>(), unordered: any::<Vec<u32>>(), is_exact: any::<bool>() } }
fn _100() where LinearizabilityViolation: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _101(a: &LinearizabilityViolation, b: &[Call], c: Model, d: &dyn HistoryNames, e: Lang) { is::<String>(LinearizabilityViolation::sentence(a, b, c, d, e)) }
fn _102() where LinearizabilityCheck: Send + Sync {}
fn _103(a: &Object, b: &[Call], c: Budget) { is::<LinearizabilityCheck>(LinearizabilityCheck::new(a, b, c)) }
fn _104(a: &[Call], b: Vec<Vec<u32>>, c: Vec<LinearizabilityViolation>, d: Option<Limit>) { is::<LinearizabilityCheck>(LinearizabilityCheck::from_results(a, b, c, d)) }
fn _105(a: &LinearizabilityCheck) { is::<&[LinearizabilityViolation]>(LinearizabilityCheck::failures(a)) }
fn _106(a: &mut LinearizabilityCheck, b: u64) { is::<Option<LinearizabilityReport>>(LinearizabilityCheck::advance(a, b)) }
fn _107(a: LinearizabilityReport) { _ = LinearizabilityReport { verdict: any::<LinearizabilityVerdict>(), keys: any::<u32>(), configurations: any::<u64>(), limit: any::<Option<Limit>>(), doubts: any::<Vec<InconclusiveRange>>() } }
fn _108() where LinearizabilityReport: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _109(a: &Object, b: &[Call], c: Budget) { is::<LinearizabilityReport>(quorate_lab::check::linear::check(a, b, c)) }
fn _113(a: ObjectOperation) { match a { ObjectOperation::Read => {} ObjectOperation::Write { 0: a } => { is::<Datum>(a) } ObjectOperation::Cas { expect: a, value: b } => { is::<Datum>(a); is::<Datum>(b) } ObjectOperation::Append { 0: a } => { is::<Datum>(a) } ObjectOperation::Put { 0: a } => { is::<Datum>(a) } ObjectOperation::Take => {} ObjectOperation::Add { 0: a } => { is::<Datum>(a) } ObjectOperation::Remove { 0: a } => { is::<Datum>(a) } ObjectOperation::Has { 0: a } => { is::<Datum>(a) } ObjectOperation::Acquire => {} ObjectOperation::Release => {} ObjectOperation::Return { 0: a } => { is::<u32>(a) } ObjectOperation::Both { other: a, value: b } => { is::<u32>(a); is::<Datum>(b) } ObjectOperation::Tree { 0: a } => { is::<TreeOp>(a) } } }
fn _114() where ObjectOperation: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _115(a: ObjectResponse) { match a { ObjectResponse::Done => {} ObjectResponse::Value { 0: a } => { is::<Datum>(a) } ObjectResponse::Differs => {} ObjectResponse::Late => {} ObjectResponse::Names { 0: a } => { is::<u16>(a) } } }
fn _116() where ObjectResponse: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _117(a: Call) { _ = Call { process: any::<u32>(), key: any::<u32>(), doing: any::<ObjectOperation>(), called: any::<u64>(), returned: any::<Option<(u64, ObjectResponse)>>() } }
fn _119() { is::<ProgressRequirements>(quorate_lab::check::stage::TEST_REQUIREMENTS) }
fn _120(a: FakeCluster) { is::<&Option<u32>>(&a.durable); is::<&Option<Rule>>(&a.later); is::<&Option<NodeId>>(&a.alone) }
fn _121() where FakeCluster: Send + Sync + Nodes {}
fn _122(a: &[u8], b: &[u32]) { is::<FakeCluster>(FakeCluster::new(a, b)) }
fn _123(a: &mut FakeCluster, b: u8, c: &[u8]) { FakeCluster::group(a, b, c) }
fn _124(a: &mut FakeCluster, b: u8, c: u32) { FakeCluster::leads(a, b, c) }
fn _125(a: &mut FakeCluster, b: u8, c: u32, d: bool) { FakeCluster::role(a, b, c, d) }
fn _126(a: &mut FakeCluster, b: u8, c: u32) { FakeCluster::compact(a, b, c) }
fn _127(a: &mut FakeCluster, b: u8, c: &[u32]) { FakeCluster::log(a, b, c) }
fn _128(a: &mut FakeCluster, b: u8, c: &[(u32, u32)]) { FakeCluster::entries(a, b, c) }
fn _129(a: &mut FakeCluster, b: u8, c: u32) { FakeCluster::commit(a, b, c) }
fn _130(a: &mut FakeCluster, b: u8, c: Option<Key>) { FakeCluster::waits(a, b, c) }
fn _131(a: &mut FakeCluster, b: u8, c: Option<Lease>) { FakeCluster::lease(a, b, c) }
fn _132(a: &mut FakeCluster, b: u8, c: ResourceAccess) { FakeCluster::access(a, b, c) }
fn _133(a: &mut FakeCluster, b: u8, c: RegisterVersion) { FakeCluster::holds(a, b, c) }
fn _134(a: &mut FakeCluster, b: u8, c: Ballot, d: NodeSet) { FakeCluster::prepares(a, b, c, d) }
fn _135(a: &mut FakeCluster, b: u8, c: &[Ballot]) { FakeCluster::suspects(a, b, c) }
fn _136(a: &mut FakeCluster, b: u8, c: &[StoredRegister]) { FakeCluster::stores(a, b, c) }
fn _137(a: &FakeCluster, b: u8, c: &[(Index, Entry)]) { is::<ObservedStep<'_>>(FakeCluster::step(a, b, c)) }
fn _141() { is::<PropertySpec>(quorate_lab::check::AGREEMENT) }
const fn _143(a: &'static PropertySpec) { is::<Agreement>(Agreement::new(a)) }
const fn _144(a: Agreement, b: Phase, c: Phase) { is::<Agreement>(Agreement::requiring_overlap(a, b, c)) }
fn _145() { is::<PropertySpec>(quorate_lab::check::STATE_MACHINE_SAFETY) }
fn _147() where NoConflictingVotes: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
const fn _148(a: &'static Spec) { is::<NoConflictingVotes>(NoConflictingVotes::new(a)) }
fn _151() { is::<PropertySpec>(quorate_lab::check::COMMIT_AGREEMENT) }
const fn _153(a: Phase, b: Phase) { is::<CommitAgreement>(CommitAgreement::requiring_overlap(a, b)) }
fn _154(a: ClientAnswered) { _ = ClientAnswered {  } }
fn _155() where ClientAnswered: Send + Sync + Clone + Copy + std::fmt::Debug + Default + Sometimes {}
fn _156(a: CompetingBallots) { _ = CompetingBallots {  } }
fn _157() where CompetingBallots: Send + Sync + Clone + Copy + std::fmt::Debug + Default + Sometimes {}
fn _158() where CoveragePoint: Send + Sync + Clone + Copy + std::fmt::Debug + Sometimes {}
const fn _159(a: &'static PropertySpec, b: fn(&Inspection<'_>, &ObservedStep<'_>) -> bool) { is::<CoveragePoint>(CoveragePoint::new(a, b)) }
fn _160(a: &Inspection<'_>, b: &ObservedStep<'_>) { is::<bool>(CoveragePoint::decides_command(a, b)) }
fn _161(a: &Inspection<'_>, b: &ObservedStep<'_>) { is::<bool>(CoveragePoint::decides_noop(a, b)) }
fn _162() { is::<CoveragePoint>(CoveragePoint::leader_elected()) }
fn _163(a: bool) { is::<CoveragePoint>(CoveragePoint::decided(a)) }
fn _164() { is::<CoveragePoint>(CoveragePoint::lock_granted()) }
fn _165() { is::<CoveragePoint>(CoveragePoint::written()) }
fn _166() { is::<CoveragePoint>(CoveragePoint::transaction_committed()) }
fn _167() { is::<CoveragePoint>(CoveragePoint::transaction_aborted()) }
fn _170() { is::<PropertySpec>(quorate_lab::check::ELECTION_SAFETY) }
const fn _173(a: ElectionSafety, b: &'static PropertySpec, c: Text) { is::<ElectionSafety>(ElectionSafety::with_names(a, b, c)) }
fn _174<This: Eventually>(a: &This) { is::<&'static PropertySpec>(<This as Eventually>::word(a)) }
fn _176<This: Eventually>(a: &mut This, b: &dyn Nodes, c: &ObservedStep<'_>, d: bool) { is::<bool>(<This as Eventually>::observe(a, b, c, d)) }
fn _177<This: Eventually>(a: &mut This, b: &ObservedClientEvent<'_>, c: Time) { <This as Eventually>::heard(a, b, c) }
fn _178<This: Eventually>(a: &This) { is::<WaitState>(<This as Eventually>::wait(a)) }
fn _181() { struct This; impl Eventually for This { fn word(self: &This) -> &'static PropertySpec { any() } fn wait(self: &This) -> WaitState { any() } fn lacks(self: &mut This, _: &dyn Nodes) -> Option<Witness> { any() } } }
fn _184(a: RecoveryPhase) { _ = RecoveryPhase { from: any::<Time>(), ways: any::<Span>(), asking: any::<Span>(), hasty: any::<Option<TooShortTimeout>>() } }
fn _185() where RecoveryPhase: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _186(a: &Plan, b: Time, c: bool) { is::<RecoveryPhase>(RecoveryPhase::of(a, b, c)) }
fn _187<This: Sometimes>(a: &This) { is::<&'static PropertySpec>(<This as Sometimes>::word(a)) }
fn _188<This: Sometimes>(a: &mut This, b: &dyn Nodes, c: &Inspection<'_>, d: &ObservedStep<'_>) { is::<bool>(<This as Sometimes>::observe(a, b, c, d)) }
fn _189<This: Sometimes>(a: &mut This, b: &ObservedClientEvent<'_>) { is::<Option<NodeId>>(<This as Sometimes>::heard(a, b)) }
fn _190() { struct This; impl Sometimes for This { fn word(self: &This) -> &'static PropertySpec { any() } fn observe(self: &mut This, _: &dyn Nodes, _: &Inspection<'_>, _: &ObservedStep<'_>) -> bool { any() } } }
fn _191(a: TooShortTimeout) { _ = TooShortTimeout { name: any::<Text>(), after: any::<Span>(), answer: any::<Span>() } }
fn _192() where TooShortTimeout: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _193(a: WaitState) { match a { WaitState::Nothing => {} WaitState::Since { 0: a } => { is::<Time>(a) } WaitState::Over => {} } }
fn _194() where WaitState: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _195(a: &dyn SimulatedRun) { is::<NodeSet>(quorate_lab::check::all_lagging_nodes(a)) }
fn _196(a: &dyn SimulatedRun) { is::<NodeSet>(quorate_lab::check::cut_off_at_end(a)) }
fn _197(a: &dyn SimulatedRun) { is::<bool>(quorate_lab::check::ends_without_service(a)) }
fn _198(a: &dyn SimulatedRun) { is::<Option<&MissedDeadline>>(quorate_lab::check::first_stuck_deadline(a)) }
fn _199(a: &dyn SimulatedRun, b: &MissedDeadline) { is::<Option<NodeSet>>(quorate_lab::check::lagging_nodes(a, b)) }
fn _200(a: &dyn SimulatedRun, b: &MissedDeadline) { is::<Option<(u32, NodeId)>>(quorate_lab::check::stranded_client(a, b)) }
fn _201() { is::<PropertySpec>(quorate_lab::check::LEADER_APPEND_ONLY) }
fn _204() { is::<PropertySpec>(quorate_lab::check::LEADER_COMPLETENESS) }
fn _207() { is::<PropertySpec>(quorate_lab::check::LEASE_EXCLUSION) }
fn _211() { is::<PropertySpec>(quorate_lab::check::NO_LATE_WRITES) }
const fn _215(a: ProgressRequirements) { is::<LockGranted>(LockGranted::new(a)) }
fn _216() { is::<PropertySpec>(quorate_lab::check::LOG_MATCHING) }
fn _219(a: &[Operation], b: Time, c: &std::collections::BTreeSet<(Key, Value)>) { is::<Vec<u32>>(quorate_lab::check::find_lost_writes(a, b, c)) }
fn _220() { is::<PropertySpec>(quorate_lab::check::LINEARIZABLE) }
fn _224(a: Monitor, b: Goals, c: RecoveryPhase) { is::<Monitor>(Monitor::with_goals(a, b, c)) }
fn _227(a: &mut Monitor) { Monitor::recheck_inconclusive(a) }
fn _228() { is::<PropertySpec>(quorate_lab::check::MUTUAL_EXCLUSION) }
fn _237() where NoStarvation: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _238(a: ProgressRequirements) { is::<NoStarvation>(NoStarvation::new(a)) }
fn _241() where AllParticipantsDecide: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _242(a: ProgressRequirements) { is::<AllParticipantsDecide>(AllParticipantsDecide::new(a)) }
fn _246(a: ProgressRequirements) { _ = ProgressRequirements { phases: any::<&'static [(Phase, Text)]>(), epoch: any::<EpochSpec>(), torn: any::<Option<Text>>() } }
fn _247() where ProgressRequirements: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _248(a: &ProgressRequirements, b: &dyn Nodes, c: Text, d: Vec<(&'static str, Arg)>, e: Option<NodeId>, f: Option<u32>) { is::<Witness>(ProgressRequirements::stuck(a, b, c, d, e, f)) }
fn _249() where TimelyDecision: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _250(a: ProgressRequirements) { is::<TimelyDecision>(TimelyDecision::new(a)) }
fn _251() where TimelyElection: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _252(a: ProgressRequirements, b: Phase) { is::<TimelyElection>(TimelyElection::new(a, b)) }
fn _253() where TimelyPropagation: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _254(a: ProgressRequirements, b: NodeSet) { is::<TimelyPropagation>(TimelyPropagation::new(a, b)) }
fn _255() where TimelyReplies: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _256(a: ProgressRequirements) { is::<TimelyReplies>(TimelyReplies::new(a)) }
const fn _257(a: TimelyReplies) { is::<TimelyReplies>(TimelyReplies::one_by_one(a)) }
fn _258(a: TimelyReplies, b: Ring) { is::<TimelyReplies>(TimelyReplies::with_ring(a, b)) }
const fn _259(a: TimelyReplies) { is::<TimelyReplies>(TimelyReplies::answered_by_target(a)) }
fn _262() where RegisterWriteTracker: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default {}
fn _263(a: &mut RegisterWriteTracker, b: &dyn Nodes, c: &ObservedStep<'_>) { is::<Option<RegisterVersion>>(RegisterWriteTracker::notice(a, b, c)) }
fn _266<This: Property>(a: &This) { is::<&'static PropertySpec>(<This as Property>::word(a)) }
fn _267<This: Property>(a: &mut This, b: &dyn Nodes, c: &ObservedStep<'_>) { is::<Option<Witness>>(<This as Property>::observe(a, b, c)) }
fn _268<This: Property>(a: &mut This, b: &dyn Nodes, c: &Inspection<'_>, d: &ObservedStep<'_>) { is::<Option<Box<Witness>>>(<This as Property>::observe_inspected(a, b, c, d)) }
fn _270<This: Property>(a: &This) { is::<Option<ForkEvidence>>(<This as Property>::evidence(a)) }
fn _271<This: PropertyState>(a: &This) { is::<Box<dyn Property>>(<This as PropertyState>::boxed(a)) }
fn _272<This: PropertyState>(a: &This, b: &mut dyn std::hash::Hasher) { <This as PropertyState>::remember(a, b) }
fn _273() { struct This; impl PropertyState for This { fn boxed(self: &This) -> Box<dyn Property> { any() } fn remember(self: &This, _: &mut dyn std::hash::Hasher) { any() } } }
fn _274() where BoundedSystem: System {}
fn _275<P: Protocol>(a: &Rule, b: &Settings, c: Vec<Box<dyn Property>>, d: Option<Model>, e: Bounds) { is::<BoundedSystem>(BoundedSystem::new::<P>(a, b, c, d, e)) }
fn _276(a: &BoundedSystem) { is::<&'static Spec>(BoundedSystem::spec(a)) }
fn _280(a: ExploredEvent) { match a { ExploredEvent::Deliver { message: a } => { is::<MessageName>(a) } ExploredEvent::Lose { message: a } => { is::<MessageName>(a) } ExploredEvent::Duplicate { message: a } => { is::<MessageName>(a) } ExploredEvent::Timeout { node: a, timer: b } => { is::<NodeId>(a); is::<u8>(b) } ExploredEvent::Crash { node: a } => { is::<NodeId>(a) } ExploredEvent::Restart { node: a } => { is::<NodeId>(a) } ExploredEvent::Request { node: a, op: b } => { is::<NodeId>(a); is::<Op>(b) } } }
fn _281() where ExploredEvent: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _290(a: &Specification, b: &str, c: &[&str]) { is::<Result<Constants, ExploreError>>(Constants::read(a, b, c)) }
fn _291(a: ExploreError) { match a { ExploreError::Model { name: a } => { is::<String>(a) } ExploreError::Unknown { name: a, known: b } => { is::<String>(a); is::<String>(b) } ExploreError::Twice { name: a } => { is::<String>(a) } ExploreError::Number { name: a, least: b, most: c, found: d } => { is::<String>(a); is::<u32>(b); is::<u32>(c); is::<String>(d) } ExploreError::Weights { found: a, most: b } => { is::<String>(a); is::<u32>(b) } ExploreError::Quorums { text: a, acceptors: b } => { is::<String>(a); is::<usize>(b) } ExploreError::Other { theirs: a, own: b } => { is::<&'static str>(a); is::<&'static str>(b) } ExploreError::NoQuorum => {} ExploreError::Renamings { many: a, most: b } => { is::<u64>(a); is::<u64>(b) } ExploreError::NoSymmetry => {} ExploreError::ManyQuorums { many: a } => { is::<usize>(a) } } }
fn _292() where ExploreError: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error {}
fn _293(a: &ExploreError, b: Lang) { is::<String>(ExploreError::sentence(a, b)) }
fn _296(a: ExplorationStatus) { match a { ExplorationStatus::Running => {} ExplorationStatus::Complete => {} ExplorationStatus::Bounded => {} ExplorationStatus::Violated => {} ExplorationStatus::OutOfMemory => {} } }
fn _297() where ExplorationStatus: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _298(a: ExploredStep) { _ = ExploredStep { action: any::<Option<Action>>(), state: any::<Box<[u64]>>() } }
fn _299() where ExploredStep: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _301(a: Box<dyn System>, b: Limits) { is::<Result<Explorer, ExploreError>>(Explorer::begin(a, b)) }
fn _303(a: &mut Explorer, b: u64) { is::<ExplorationStatus>(Explorer::advance(a, b)) }
const fn _304(a: &Explorer) { is::<ExplorationStatus>(Explorer::progress(a)) }
fn _310(a: &Explorer) { is::<&[StateProperty]>(Explorer::properties(a)) }
fn _311(a: &Explorer) { is::<&[PropertyDiscovery]>(Explorer::found(a)) }
fn _312(a: &Explorer) { is::<Option<PropertyDiscovery>>(Explorer::violation(a)) }
fn _313(a: &mut Explorer, b: u32) { is::<Vec<ExploredStep>>(Explorer::path(a, b)) }
fn _314(a: &mut Explorer, b: &[ExploredStep]) { is::<Option<Vec<ExploredEvent>>>(Explorer::walk(a, b)) }
fn _319(a: PropertyDiscovery) { _ = PropertyDiscovery { property: any::<usize>(), state: any::<u32>() } }
fn _320() where PropertyDiscovery: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _321() { is::<&[Specification]>(quorate_lab::explore::MODELS) }
fn _322(a: Specification) { is::<&&'static str>(&a.id); is::<&Text>(&a.name); is::<&Text>(&a.summary); is::<&&'static str>(&a.source); is::<&&'static [Constant]>(&a.constants); is::<&&'static [&'static str]>(&a.quorums); is::<&Option<Text>>(&a.symmetry) }
fn _323() where Specification: Send + Sync + std::fmt::Debug {}
fn _324(a: &Specification, b: &Constants) { is::<Result<Box<dyn System>, ExploreError>>(Specification::build(a, b)) }
fn _325(a: &str) { is::<Option<&'static Specification>>(quorate_lab::explore::model(a)) }
fn _327(a: &[u8], b: u32) { is::<Result<Quorums, ExploreError>>(Quorums::weighted(a, b)) }
fn _328(a: usize) { is::<Result<Quorums, ExploreError>>(Quorums::majorities(a)) }
fn _329(a: &str, b: usize) { is::<Result<Quorums, ExploreError>>(Quorums::parse(a, b)) }
fn _331(a: &Quorums, b: u32) { is::<bool>(Quorums::has_quorum_in(a, b)) }
fn _333(a: &Quorums, b: &[u8]) { is::<bool>(Quorums::is_invariant_under(a, b)) }
fn _338(a: StateProperty) { _ = StateProperty { expect: any::<Expect>(), word: any::<&'static PropertySpec>() } }
fn _339() where StateProperty: Send + Sync + Clone + Copy + std::fmt::Debug {}
const fn _340(a: &'static PropertySpec) { is::<StateProperty>(StateProperty::always(a)) }
const fn _341(a: &'static PropertySpec) { is::<StateProperty>(StateProperty::sometimes(a)) }
fn _342() where SuccessorBuffer: Send + Sync + std::fmt::Debug + Default {}
const fn _343(a: usize) { is::<SuccessorBuffer>(SuccessorBuffer::new(a)) }
fn _344(a: &mut SuccessorBuffer, b: Action, c: &[u64]) { is::<&mut [u64]>(SuccessorBuffer::step(a, b, c)) }
fn _345(a: &mut SuccessorBuffer, b: Action, c: &[u64], d: u64) { is::<&mut [u64]>(SuccessorBuffer::steps(a, b, c, d)) }
const fn _346(a: &mut SuccessorBuffer) { SuccessorBuffer::outside(a) }
fn _350<This: System>(a: &mut This, b: &mut SuccessorBuffer) { <This as System>::initial(a, b) }
fn _351<This: System>(a: &mut This, b: &[u64], c: &mut SuccessorBuffer) { <This as System>::successors(a, b, c) }
fn _352<This: System>(a: &This) { is::<&[StateProperty]>(<This as System>::properties(a)) }
fn _359<This: System>(a: &mut This, b: &[Action]) { is::<Option<Vec<ExploredEvent>>>(<This as System>::walk(a, b)) }
fn _361() { struct This; impl System for This { fn width(self: &This) -> usize { any() } fn initial(self: &mut This, _: &mut SuccessorBuffer) { any() } fn successors(self: &mut This, _: &[u64], _: &mut SuccessorBuffer) { any() } fn properties(self: &This) -> &[StateProperty] { any() } fn noted(self: &mut This, _: &[u64]) -> u32 { any() } fn action(self: &This, _: Action, _: Lang) -> String { any() } fn show(self: &This, _: &[u64], _: Lang) -> String { any() } } }
fn _365(a: &mut Kv, b: RequestId) { Kv::mark_applied(a, b) }
const fn _379(a: Locks, b: bool, c: bool) { is::<Locks>(Locks::with_flaws(a, b, c)) }
fn _386(a: &mut Locks, b: RequestId) { Locks::mark_applied(a, b) }
fn _401(a: &mut Machine, b: RequestId) { Machine::mark_applied(a, b) }
fn _403(a: &Machine, b: &mut Vec<StateCell>) { Machine::cells(a, b) }
fn _404(a: MachineChoice) { match a { MachineChoice::Kv => {} MachineChoice::Register => {} MachineChoice::Locks => {} MachineChoice::Tree => {} } }
fn _405() where MachineChoice: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _406() { is::<SettingKind>(MachineChoice::KIND) }
fn _407(a: MachineChoice) { is::<Text>(MachineChoice::name(a)) }
fn _411(a: MachineSetup) { _ = MachineSetup { kind: any::<MachineKind>(), lease: any::<Span>(), first_token: any::<u32>(), careless: any::<bool>(), same_token: any::<bool>(), partition: any::<ShardPlacement>() } }
fn _414(a: FileSystemItem) { match a { FileSystemItem::Dir => {} FileSystemItem::File { 0: a } => { is::<Option<Value>>(a) } } }
fn _415() where FileSystemItem: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _421(a: &mut Namespace, b: RequestId) { Namespace::mark_applied(a, b) }
fn _430(a: ShardPlacement) { is::<Shard>(Shard::new(a)) }
const fn _431(a: &Shard) { is::<&ShardPlacement>(Shard::partition(a)) }
fn _439(a: &Shard) { is::<&[StoredRegister]>(Shard::stored(a)) }
fn _441(a: &mut Shard, b: RequestId) { Shard::mark_applied(a, b) }
fn _442(a: ShardPlacement) { _ = ShardPlacement { place: any::<u8>(), count: any::<u8>(), nodes: any::<NodeSet>(), heads: any::<[NodeId; 4]>() } }
fn _443() where ShardPlacement: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _444(a: &ShardPlacement, b: Key) { is::<u8>(ShardPlacement::owner(a, b)) }
fn _445(a: &ShardPlacement, b: Op) { is::<[Option<Key>; 2]>(ShardPlacement::local(a, b)) }
fn _446(a: &ShardPlacement, b: Op) { is::<Option<(u8, u8)>>(ShardPlacement::spans(a, b)) }
fn _447(a: &ShardPlacement, b: &Command) { is::<Option<Ballot>>(ShardPlacement::number(a, b)) }
const fn _448(a: Ballot) { is::<RequestId>(ShardPlacement::request(a)) }
fn _449(a: &ShardPlacement, b: Ballot) { is::<Option<u8>>(ShardPlacement::coordinator(a, b)) }
fn _450(a: &ShardPlacement, b: Ballot) { is::<bool>(ShardPlacement::coordinates(a, b)) }
const fn _451<M: 'static, T: Packed>(a: fn(&'static M) -> T) { is::<ArgKind>(quorate_lab::model::declare::infer_arg_kind::<M, T>(a)) }
fn _457<T: Settable>(a: &Settings, b: &str) { is::<T>(quorate_lab::model::declare::setting_value::<T>(a, b)) }
fn _458(a: TimerVisibility) { match a { TimerVisibility::Shown => {} TimerVisibility::Hidden => {} } }
fn _459() where TimerVisibility: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _460(a: StorageLocation) { match a { StorageLocation::Disk => {} StorageLocation::Memory => {} } }
fn _461() where StorageLocation: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _462(a: Punctuation) { _ = Punctuation { list: any::<&'static str>(), comma: any::<&'static str>(), semicolon: any::<&'static str>(), colon: any::<&'static str>(), stop: any::<&'static str>(), space: any::<&'static str>() } }
fn _463() where Punctuation: Send + Sync + std::fmt::Debug {}
const fn _470(a: Lang) { is::<&'static Punctuation>(Lang::marks(a)) }
fn _475() where Text: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + LocalizedDisplay {}
fn _479(a: &Text, b: Lang, c: &[(&str, &dyn LocalizedDisplay)]) { is::<String>(Text::with(a, b, c)) }
fn _480<This: LocalizedDisplay>(a: &This, b: &mut String, c: Lang) { <This as LocalizedDisplay>::say(a, b, c) }
fn _481() { struct This; impl LocalizedDisplay for This { fn say(self: &This, _: &mut String, _: Lang) { any() } } }
fn _495(a: Layout) { is::<&Vec<NodeGroup>>(&a.groups); is::<&Vec<MessageLabelTemplate>>(&a.labels); is::<&Vec<(Phase, Text)>>(&a.quorums); is::<&bool>(&a.is_unanimous); is::<&bool>(&a.has_numbers); is::<&Option<Text>>(&a.epoch); is::<&LogDisplay>(&a.logs); is::<&Option<Phase>>(&a.chosen); is::<&Option<Weight>>(&a.copies); is::<&Vec<String>>(&a.names) }
fn _498(a: Layout, b: NodeGroup) { is::<Layout>(Layout::group(a, b)) }
fn _499(a: Layout, b: &[MessageLabelTemplate]) { is::<Layout>(Layout::labels(a, b)) }
fn _504(a: Layout, b: LogDisplay) { is::<Layout>(Layout::logs(a, b)) }
fn _511(a: NodeGroup) { is::<&NodeSet>(&a.nodes); is::<&NodeShape>(&a.body); is::<&GroupArrangement>(&a.places); is::<&Option<Text>>(&a.title); is::<&Option<Text>>(&a.name); is::<&GroupFrame>(&a.frame); is::<&&'static [&'static [&'static str]]>(&a.steps) }
fn _512() where NodeGroup: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _513(a: NodeSet, b: NodeShape) { is::<NodeGroup>(NodeGroup::new(a, b)) }
fn _514(a: NodeGroup, b: GroupArrangement) { is::<NodeGroup>(NodeGroup::placed(a, b)) }
fn _515(a: NodeGroup, b: Text) { is::<NodeGroup>(NodeGroup::titled(a, b)) }
fn _516(a: NodeGroup, b: Text) { is::<NodeGroup>(NodeGroup::named(a, b)) }
fn _517(a: NodeGroup, b: GroupFrame) { is::<NodeGroup>(NodeGroup::framed(a, b)) }
fn _518(a: NodeGroup, b: &'static [&'static [&'static str]]) { is::<NodeGroup>(NodeGroup::stepping(a, b)) }
fn _519(a: NodeShape) { match a { NodeShape::Server => {} NodeShape::Card => {} NodeShape::Client => {} NodeShape::Storage => {} _ => {} } }
fn _520() where NodeShape: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _521(a: GroupArrangement) { match a { GroupArrangement::Line => {} GroupArrangement::Ring => {} GroupArrangement::Wheel => {} GroupArrangement::Rows { 0: a } => { is::<Vec<usize>>(a) } GroupArrangement::Tree => {} _ => {} } }
fn _522() where GroupArrangement: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _523(a: GroupFrame) { match a { GroupFrame::None => {} GroupFrame::Box => {} GroupFrame::Replicated => {} _ => {} } }
fn _524() where GroupFrame: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _525(a: LogDisplay) { match a { LogDisplay::Epochs => {} LogDisplay::Counters => {} LogDisplay::Hidden => {} _ => {} } }
fn _526() where LogDisplay: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _527(a: MessageLabelTemplate) { is::<&&'static str>(&a.message); is::<&Text>(&a.text); is::<&Option<(&'static str, u32, &'static str)>>(&a.log) }
fn _528() where MessageLabelTemplate: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _529(a: &'static str, b: Text) { is::<MessageLabelTemplate>(MessageLabelTemplate::new(a, b)) }
const fn _530(a: MessageLabelTemplate, b: &'static str, c: u32, d: &'static str) { is::<MessageLabelTemplate>(MessageLabelTemplate::with_log(a, b, c, d)) }
fn _531(a: &MessageLabelTemplate, b: &[(&str, ArgKind)]) { is::<Option<&'static str>>(MessageLabelTemplate::lacks(a, b)) }
fn _532(a: Card) { is::<&Vec<NodeCardRow>>(&a.rows) }
fn _534(a: &mut Card, b: Text, c: impl IntoIterator<Item = Chip>) { Card::row(a, b, c) }
fn _536(a: NodeCardRow) { is::<&Text>(&a.label); is::<&Vec<Chip>>(&a.chips); is::<&Option<f64>>(&a.bar) }
fn _537() where NodeCardRow: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _548() where Ballot: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Display + std::fmt::Debug + Packed + Forge + From<Term> {}
fn _560(a: StateCell) { _ = StateCell { group: any::<Text>(), name: any::<Arg>(), value: any::<Arg>(), version: any::<Option<Arg>>(), state: any::<CellState>() } }
fn _561() where StateCell: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _573(a: Arg) { match a { Arg::Packed { 0: a, 1: b } => { is::<ArgKind>(a); is::<u32>(b) } Arg::Nodes { 0: a } => { is::<NodeSet>(a) } Arg::Op { 0: a } => { is::<Op>(a) } Arg::Word { 0: a } => { is::<Text>(a) } Arg::Wide { 0: a } => { is::<u64>(a) } Arg::Key { 0: a } => { is::<Key>(a) } Arg::Path { 0: a } => { is::<Path>(a) } Arg::Client { 0: a } => { is::<ClientId>(a) } Arg::Deed { 0: a } => { is::<ClientOperation>(a) } Arg::Nano { 0: a } => { is::<i64>(a) } Arg::Vector { 0: a, 1: b } => { is::<[(NodeId, u32); 5]>(a); is::<u8>(b) } } }
fn _578() { is::<usize>(quorate_lab::model::DISPLAYED_VECTOR_ENTRIES_MAX) }
fn _585(a: NoticeLevel) { match a { NoticeLevel::Routine => {} NoticeLevel::Step => {} NoticeLevel::Notable => {} } }
fn _586() where NoticeLevel: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _589(a: RuleSpec) { _ = RuleSpec { name: any::<&'static str>(), cite: any::<&'static str>(), notice: any::<NoticeLevel>(), args: any::<&'static [(&'static str, ArgKind)]>(), text: any::<Text>() } }
fn _590() where RuleSpec: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _591(a: &RuleSpec, b: NodeId, c: &Fact, d: Lang) { is::<String>(RuleSpec::sentence(a, b, c, d)) }
fn _592(a: &mut String, b: &str, c: Lang, d: &dyn Fn(&mut String, &str)) { quorate_lab::model::fill_template(a, b, c, d) }
fn _593(a: &mut String, b: Arg, c: Lang) { quorate_lab::model::write_arg(a, b, c) }
fn _598() where NodeId: Send + Sync + Packed + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + serde::Serialize + std::fmt::Display + std::fmt::Debug {}
fn _619() where Index: Send + Sync + Packed + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::ops::Add<u32> + std::ops::AddAssign<u32> + std::ops::Sub<u32> + std::ops::Sub + std::fmt::Display + std::fmt::Debug {}
fn _626(a: Inspection<'static>) { is::<&u8>(&a.role); is::<&u32>(&a.epoch); is::<&bool>(&a.leads); is::<&bool>(&a.is_polling); is::<&Option<&Log>>(&a.log); is::<&Option<&std::collections::BTreeMap<Index, Entry>>>(&a.beyond); is::<&Index>(&a.commit); is::<&Option<Ballot>>(&a.promised); is::<&Option<(Ballot, Command)>>(&a.accepted); is::<&Option<(Ballot, Command)>>(&a.proposed); is::<&Option<Command>>(&a.decided); is::<&Option<Key>>(&a.waits); is::<&Option<Lease>>(&a.lease); is::<&Option<ResourceAccess>>(&a.access); is::<&&[Version]>(&a.versions); is::<&&[(NodeId, Version)]>(&a.hints); is::<&u32>(&a.overruled); is::<&Option<i64>>(&a.level); is::<&Option<Mass>>(&a.mass); is::<&&[Transaction]>(&a.transactions); is::<&NodeSet>(&a.group); is::<&NodeSet>(&a.component); is::<&&[StoredRegister]>(&a.stored); is::<&&[Ballot]>(&a.suspected); is::<&&[SignedVote]>(&a.signed); is::<&Option<&(SignedVote, NodeSet)>>(&a.certificate); is::<&Option<&Witness>>(&a.defect) }
fn _630(a: InspectorField) { _ = InspectorField { name: any::<Text>(), value: any::<Arg>(), durable: any::<bool>() } }
fn _631() where InspectorField: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _638(a: QuorumProgress) { _ = QuorumProgress { phase: any::<u8>(), epoch: any::<u32>(), yes: any::<NodeSet>(), no: any::<NodeSet>() } }
fn _639() where QuorumProgress: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _640(a: RegisterVersion) { _ = RegisterVersion { key: any::<Key>(), version: any::<Ballot>(), from: any::<Ballot>(), by: any::<RequestId>(), value: any::<Option<Value>>() } }
fn _641() where RegisterVersion: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _642(a: ResourceAccess) { _ = ResourceAccess { count: any::<u32>(), key: any::<Key>(), by: any::<NodeId>(), token: any::<u32>(), writes: any::<bool>() } }
fn _643() where ResourceAccess: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _644() where InternedText: std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _645(a: &str) { is::<InternedText>(InternedText::new(a)) }
fn _646(a: &InternedText) { is::<&str>(InternedText::text(a)) }
const fn _647(a: &InternedText, b: u8, c: [u32; 2]) { is::<Fact>(InternedText::fact(a, b, c)) }
fn _648(a: &str, b: usize) { is::<String>(InternedText::one_line(a, b)) }
fn _655(a: impl IntoIterator<Item = Term>) { is::<Log>(Log::of_terms(a)) }
const fn _659(a: &Log) { is::<LogBase>(Log::base(a)) }
fn _660(a: &Log, b: Index) { is::<Option<LogBase>>(Log::base_at(a, b)) }
fn _671(a: LogBase) { is::<Log>(Log::restore(a)) }
fn _673(a: &Log) { is::<usize>(Log::approx_bytes(a)) }
fn _675(a: LogBase) { _ = LogBase { index: any::<Index>(), term: any::<Term>(), chain: any::<u64>() } }
fn _676() where LogBase: Send + Sync + Clone + Copy + PartialEq + Eq + std::hash::Hash + Default + std::fmt::Debug {}
fn _678() where Term: Send + Sync + Packed + Forge + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + From<Ballot> + std::fmt::Display + std::fmt::Debug {}
fn _689(a: ClientOperation) { _ = ClientOperation { command: any::<Command>(), called: any::<Time>(), returned: any::<Option<(Time, Outcome)>>() } }
fn _690() where ClientOperation: Send + Sync + Clone + Copy + PartialEq + Eq + std::fmt::Debug + std::fmt::Display {}
fn _697() where Key: Send + Sync + Packed + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + serde::Serialize + std::fmt::Display {}
fn _715() where Value: Send + Sync + Packed + Forge + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + serde::Serialize + std::fmt::Display {}
fn _720(a: PredictedMetric) { _ = PredictedMetric { name: any::<Text>(), predicted: any::<Option<Arg>>(), measured: any::<Option<Arg>>(), agrees: any::<Option<bool>>() } }
fn _721() where PredictedMetric: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _722(a: InconclusivePeriod) { _ = InconclusivePeriod { property: any::<&'static PropertySpec>(), from: any::<(Time, u32)>(), until: any::<Option<(Time, u32)>>(), why: any::<Text>() } }
fn _723() where InconclusivePeriod: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _724(a: &InconclusivePeriod) { is::<bool>(InconclusivePeriod::is_skipped(a)) }
fn _725(a: &InconclusivePeriod, b: u32) { is::<bool>(InconclusivePeriod::covers(a, b)) }
fn _726(a: MissedDeadline) { _ = MissedDeadline { property: any::<&'static PropertySpec>(), at: any::<Time>(), witness: any::<Witness>() } }
fn _727() where MissedDeadline: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _730(a: PropertyResult) { _ = PropertyResult { word: any::<&'static PropertySpec>(), kind: any::<PropertyKind>(), fate: any::<PropertyStatus>(), due: any::<Option<Time>>(), of_clients: any::<bool>(), promised: any::<bool>() } }
fn _731() where PropertyResult: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _732(a: PropertyStatus) { match a { PropertyStatus::Open => {} PropertyStatus::Broken { 0: a } => { is::<usize>(a) } PropertyStatus::Stuck { 0: a } => { is::<usize>(a) } PropertyStatus::True { at: a, event: b, node: c } => { is::<Time>(a); is::<u32>(b); is::<Option<NodeId>>(c) } } }
fn _733() where PropertyStatus: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _734(a: ActiveConfiguration) { _ = ActiveConfiguration { now: any::<u8>(), next: any::<Option<u8>>() } }
fn _735() where ActiveConfiguration: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _741<This: Durable>(a: &This) { is::<Option<RegisterVersion>>(<This as Durable>::held(a)) }
fn _743<P: Protocol>(a: Effect<P>) { match a { Effect::Send { to: a, message: b } => { is::<NodeId>(a); is::<<P as Protocol>::Message>(b) } Effect::SetTimer { timer: a, range: b } => { is::<<P as Protocol>::Timer>(a); is::<SpanRange>(b) } Effect::CancelTimer { 0: a } => { is::<<P as Protocol>::Timer>(a) } Effect::Persist { 0: a } => { is::<<<P as Protocol>::Durable as Durable>::Write>(a) } Effect::Reply { request: a, outcome: b, context: c } => { is::<RequestId>(a); is::<Outcome>(b); is::<Option<std::sync::Arc<CausalContext>>>(c) } Effect::Decide { slot: a, entry: b } => { is::<Index>(a); is::<Entry>(b) } Effect::Because { 0: a } => { is::<Fact>(a) } } }
fn _763<This: Protocol>(a: &This) { is::<ActiveConfiguration>(<This as Protocol>::in_force(a)) }
fn _765<This: Protocol>(a: <This as Protocol>::Durable, b: &mut StepContext<'_, This>) { is::<This>(<This as Protocol>::boot(a, b)) }
fn _766<This: Protocol>(a: &mut This, b: Input<This>, c: &mut StepContext<'_, This>) { <This as Protocol>::step(a, b, c) }
fn _767<This: Protocol>(a: &mut This, b: RequestId, c: Op, d: Option<&CausalContext>, e: &mut StepContext<'_, This>) { <This as Protocol>::asked(a, b, c, d, e) }
fn _768<This: Protocol>(a: &mut This, b: &mut StepContext<'_, This>) { <This as Protocol>::lead(a, b) }
fn _769<This: Protocol>(a: &mut This, b: &mut StepContext<'_, This>) { <This as Protocol>::leave(a, b) }
fn _770<This: Protocol>(a: &mut This, b: &mut StepContext<'_, This>) { <This as Protocol>::become_twin(a, b) }
fn _773<This: Protocol>(a: &This, b: &<This as Protocol>::Config) { is::<Option<QuorumProgress>>(<This as Protocol>::gathering(a, b)) }
fn _776<This: Protocol>(a: &This, b: &<This as Protocol>::Config, c: &mut Vec<InspectorField>) { <This as Protocol>::fields(a, b, c) }
fn _780<This: Protocol>(a: &This, b: &<This as Protocol>::Config, c: &mut Vec<StateCell>) { <This as Protocol>::cells(a, b, c) }
fn _786(a: &Setup<'_>) { is::<&[u8]>(<Setup<'_>>::placement_weights(a)) }
fn _787<P: Protocol>(a: StepContext<'static, P>) { _ = StepContext { me: any::<NodeId>(), config: any::<&<P as Protocol>::Config>(), now: any::<LocalTime>(), out: any::<&mut Effects<P>>() } }
fn _788<P: Protocol>(a: &mut StepContext<'_, P>, b: impl Into<Fact>) { <StepContext<'_, P>>::because(a, b) }
fn _789<P: Protocol>(a: &mut StepContext<'_, P>, b: NodeId, c: impl Into<<P as Protocol>::Message>) { <StepContext<'_, P>>::send(a, b, c) }
fn _790<P: Protocol>(a: &mut StepContext<'_, P>, b: NodeSet, c: impl Into<<P as Protocol>::Message>) { <StepContext<'_, P>>::broadcast(a, b, c) }
fn _791<P: Protocol>(a: &mut StepContext<'_, P>, b: <P as Protocol>::Timer, c: impl Into<SpanRange>) { <StepContext<'_, P>>::set_timer(a, b, c) }
fn _792<P: Protocol>(a: &mut StepContext<'_, P>, b: <P as Protocol>::Timer) { <StepContext<'_, P>>::cancel_timer(a, b) }
fn _793<P: Protocol>(a: &mut StepContext<'_, P>, b: &mut <P as Protocol>::Durable, c: <<P as Protocol>::Durable as Durable>::Write) { <StepContext<'_, P>>::persist(a, b, c) }
fn _794<P: Protocol>(a: &mut StepContext<'_, P>, b: RequestId, c: Outcome) { <StepContext<'_, P>>::reply(a, b, c) }
fn _795<P: Protocol>(a: &mut StepContext<'_, P>, b: RequestId, c: Outcome, d: CausalContext) { <StepContext<'_, P>>::reply_with(a, b, c, d) }
fn _796<P: Protocol>(a: &mut StepContext<'_, P>, b: Index, c: impl Into<Entry>) { <StepContext<'_, P>>::decide(a, b, c) }
fn _797<P: Protocol, I: Protocol>(a: &StepContext<'_, P>, b: &<I as Protocol>::Config, c: &mut Effects<I>) { is::<StepContext<'_, I>>(<StepContext<'_, P>>::inner::<I>(a, b, c)) }
fn _812(a: &Rule, b: Phase) { is::<Option<&Expr>>(Rule::phase_expr(a, b)) }
fn _813(a: &Rule) { is::<&[Option<Expr>]>(Rule::phase_exprs(a)) }
fn _834<V: Copy + Ord>(a: &Rule, b: Phase, c: &[V], d: V) { is::<Weight>(Rule::supporting_weight::<V>(a, b, c, d)) }
fn _835(a: &Rule, b: NodeSet) { is::<Rule>(Rule::restricted_to(a, b)) }
fn _837(a: ChoiceSpec) { _ = ChoiceSpec { id: any::<&'static str>(), name: any::<Text>() } }
fn _838() where ChoiceSpec: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _844(a: SettingKind) { match a { SettingKind::Span { least: a, most: b, default: c } => { is::<Span>(a); is::<Span>(b); is::<Span>(c) } SettingKind::Range { least: a, most: b, default: c } => { is::<Span>(a); is::<Span>(b); is::<SpanRange>(c) } SettingKind::Switch { default: a } => { is::<bool>(a) } SettingKind::Number { least: a, most: b, default: c } => { is::<u32>(a); is::<u32>(b); is::<u32>(c) } SettingKind::Links => {} SettingKind::Choice { options: a, default: b } => { is::<&'static [ChoiceSpec]>(a); is::<u8>(b) } } }
fn _866(a: ForkEvidence) { is::<&u32>(&a.event); is::<&Vec<(SignedVote, NodeSet)>>(&a.certificates); is::<&Vec<(NodeId, [SignedVote; 2])>>(&a.convicted) }
fn _867() where ForkEvidence: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _868(a: SignedVote) { is::<&Index>(&a.slot); is::<&u32>(&a.round); is::<&u8>(&a.phase); is::<&Option<Command>>(&a.command); is::<&VoteLock>(&a.lock) }
const fn _871(a: SignedVote, b: VoteLock) { is::<SignedVote>(SignedVote::with(a, b)) }
fn _876(a: VoteLock) { match a { VoteLock::Untouched => {} VoteLock::Taken => {} VoteLock::NoneAfter { 0: a } => { is::<Option<u32>>(a) } _ => {} } }
fn _877() where VoteLock: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _882(a: Citation) { _ = Citation { by: any::<&'static str>(), title: any::<&'static str>(), year: any::<u16>() } }
fn _883() where Citation: Send + Sync + Clone + Copy + std::fmt::Debug + std::fmt::Display {}
fn _884(a: EpochSpec) { _ = EpochSpec { name: any::<Text>(), kind: any::<ArgKind>() } }
fn _885() where EpochSpec: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _888(a: MessageSpec) { _ = MessageSpec { name: any::<&'static str>(), label: any::<Text>(), tone: any::<MessageTone>(), args: any::<&'static [(&'static str, ArgKind)]>() } }
fn _889() where MessageSpec: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _890(a: MessageTone) { match a { MessageTone::Plain => {} MessageTone::Routine => {} MessageTone::Yes => {} MessageTone::No => {} } }
fn _891() where MessageTone: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _892(a: OverlapRequirement) { _ = OverlapRequirement { a: any::<usize>(), b: any::<usize>(), why: any::<Text>() } }
fn _893() where OverlapRequirement: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _894(a: PhaseSpec) { _ = PhaseSpec { id: any::<&'static str>(), name: any::<Text>() } }
fn _895() where PhaseSpec: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _896(a: &PhaseSpec) { is::<bool>(PhaseSpec::is_unanimous(a)) }
fn _897(a: RoleSpec) { _ = RoleSpec { id: any::<&'static str>(), name: any::<Text>(), rank: any::<u8>() } }
fn _898() where RoleSpec: Send + Sync + Clone + Copy + std::fmt::Debug {}
const fn _899(a: &RoleSpec) { is::<bool>(RoleSpec::is_stable_leader(a)) }
fn _900(a: Spec) { is::<&&'static str>(&a.id); is::<&Text>(&a.name); is::<&Text>(&a.summary); is::<&&'static [Citation]>(&a.sources); is::<&EpochSpec>(&a.epoch); is::<&&'static [PhaseSpec]>(&a.phases); is::<&&'static [OverlapRequirement]>(&a.must_meet); is::<&&'static [RoleSpec]>(&a.roles); is::<&&'static [MessageSpec]>(&a.messages); is::<&&'static [RuleSpec]>(&a.rules); is::<&&'static [TimerSpec]>(&a.timers); is::<&&'static [Setting]>(&a.settings); is::<&&'static [Flaw]>(&a.flaws); is::<&Option<Byzantine>>(&a.byzantine) }
fn _906(a: &Spec, b: &[u8]) { is::<Vec<u32>>(Spec::default_thresholds(a, b)) }
fn _908(a: TimerSpec) { _ = TimerSpec { name: any::<&'static str>(), label: any::<Text>(), shown: any::<bool>() } }
fn _909() where TimerSpec: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _924() { is::<u16>(quorate_lab::model::DEFAULT_PRIORITY) }
fn _941(a: TopologySupport) { is::<&bool>(&a.arbiters); is::<&Option<Phase>>(&a.storing); is::<&bool>(&a.priorities); is::<&bool>(&a.leader) }
fn _942() where TopologySupport: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _943() { is::<TopologySupport>(TopologySupport::NONE) }
const fn _944(a: TopologySupport) { is::<TopologySupport>(TopologySupport::with_arbiters(a)) }
const fn _945(a: TopologySupport, b: Phase) { is::<TopologySupport>(TopologySupport::storing(a, b)) }
const fn _946(a: TopologySupport) { is::<TopologySupport>(TopologySupport::with_priorities(a)) }
const fn _947(a: TopologySupport) { is::<TopologySupport>(TopologySupport::with_leader(a)) }
fn _948(a: StoredRegister) { _ = StoredRegister { key: any::<Key>(), value: any::<Value>(), version: any::<u32>(), by: any::<RequestId>() } }
fn _949() where StoredRegister: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _955() { is::<u8>(quorate_lab::model::FILE_NAME_COUNT) }
fn _969(a: CausalContext) { _ = CausalContext { seen: any::<VersionVector>(), at: any::<u64>() } }
fn _970() where CausalContext: Send + Sync + Clone + PartialEq + Eq + std::hash::Hash + std::fmt::Debug + Default {}
fn _971(a: &mut CausalContext, b: &CausalContext) { CausalContext::join(a, b) }
fn _987(a: PropertySpec) { _ = PropertySpec { id: any::<&'static str>(), name: any::<Text>(), statement: any::<Text>() } }
fn _988() where PropertySpec: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _989(a: Violation) { _ = Violation { property: any::<&'static PropertySpec>(), at: any::<Time>(), event: any::<u32>(), witness: any::<Witness>() } }
fn _998() where Weight: Send + Sync + Packed + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + serde::Serialize + std::ops::Add + std::ops::AddAssign + std::ops::Sub + std::iter::Sum + std::fmt::Display + std::fmt::Debug {}
fn _1001() where QuorumQuery: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _1002(a: &str) { is::<Result<QuorumQuery, SpecError>>(QuorumQuery::parse(a)) }
fn _1003(a: &QuorumQuery) { is::<Result<serde_json::Value, QuorumAnalysisError>>(QuorumQuery::report(a)) }
fn _1010(a: RuleQuery) { _ = RuleQuery { asked: any::<serde_json::Map<String, serde_json::Value>>(), rule: any::<Rule>(), nodes: any::<Vec<String>>(), costs: any::<Option<Vec<NodeCost>>>(), wish: any::<Option<StrategyRequest>>() } }
fn _1011() where RuleQuery: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _1012(a: &RuleQuery) { is::<Result<serde_json::Value, QuorumAnalysisError>>(RuleQuery::report(a)) }
fn _1013(a: &str) { is::<Result<RuleQuery, SpecError>>(RuleQuery::parse(a)) }
fn _1014(a: &serde_json::Value) { is::<Vec<String>>(quorate_lab::quorum::spec::ignored_keys(a)) }
fn _1017(a: QuorumAnalysisError) { match a { QuorumAnalysisError::TooLarge => {} QuorumAnalysisError::Unproven => {} } }
fn _1018() where QuorumAnalysisError: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error {}
fn _1019(a: HaltAndForkSets) { is::<&NodeSet>(&a.halt); is::<&Option<NodeSet>>(&a.fork); is::<&Weight>(&a.shared); is::<&bool>(&a.is_exact) }
fn _1020() where HaltAndForkSets: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1022(a: &Rule, b: &[(Phase, Phase)]) { is::<HaltAndForkSets>(quorate_lab::quorum::halt_and_fork_sets(a, b)) }
fn _1023(a: &Rule) { is::<Result<(), QuorumAnalysisError>>(quorate_lab::quorum::answerable(a)) }
fn _1024() { quorate_lab::quorum::register_expr_analysis() }
fn _1025(a: &WellKnownSystem) { is::<Option<[Expr; 3]>>(quorate_lab::quorum::rules(a)) }
fn _1026(a: IntersectionCheck) { _ = IntersectionCheck { rule_holds: any::<bool>(), meets: any::<bool>(), disjoint: any::<Option<(NodeSet, NodeSet)>>() } }
fn _1027() where IntersectionCheck: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _1028(a: &Rule, b: Phase, c: Phase) { is::<IntersectionCheck>(quorate_lab::quorum::check_intersection(a, b, c)) }
fn _1029(a: &Rule, b: Phase, c: &Rule, d: Phase) { is::<Option<(NodeSet, NodeSet)>>(quorate_lab::quorum::find_disjoint_quorums(a, b, c, d)) }
fn _1031(a: MinimalQuorumStats) { _ = MinimalQuorumStats { count: any::<u128>(), size_min: any::<u32>(), size_max: any::<u32>() } }
fn _1032() where MinimalQuorumStats: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1033(a: &Rule, b: Phase) { is::<MinimalQuorumStats>(quorate_lab::quorum::minimal_profile(a, b)) }
fn _1038(a: PreferenceList) { _ = PreferenceList { keepers: any::<Vec<NodeId>>(), others: any::<Vec<NodeId>>(), rule: any::<Rule>() } }
fn _1039() where PreferenceList: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _1040(a: &PreferenceList, b: &Rule) { is::<Rule>(PreferenceList::under(a, b)) }
fn _1044(a: &Ring, b: Key) { is::<&PreferenceList>(Ring::of(a, b)) }
fn _1051(a: u32, b: u32, c: u32) { is::<f64>(quorate_lab::quorum::stale_read_probability(a, b, c)) }
fn _1054() where StrategyOptimizer: Send + Sync {}
fn _1055(a: &Rule, b: Vec<NodeCost>) { is::<Result<StrategyOptimizer, QuorumAnalysisError>>(StrategyOptimizer::new(a, b)) }
fn _1056(a: &mut StrategyOptimizer, b: &StrategyRequest) { is::<Result<Option<Strategy>, QuorumAnalysisError>>(StrategyOptimizer::best(a, b)) }
fn _1061(a: StrategyRequest) { _ = StrategyRequest { reads: any::<f64>(), least: any::<Measure>(), most: any::<Vec<(Measure, f64)>>(), failures: any::<u32>() } }
fn _1062() where StrategyRequest: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _1063(a: Measure, b: f64) { is::<StrategyRequest>(StrategyRequest::least(a, b)) }
fn _1064(a: QuorumCrashTolerance) { _ = QuorumCrashTolerance { available: any::<bool>(), any: any::<u32>(), single: any::<NodeSet>(), largest: any::<NodeSet>() } }
fn _1065() where QuorumCrashTolerance: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _1066(a: &Rule, b: &[Phase]) { is::<QuorumCrashTolerance>(quorate_lab::quorum::survival(a, b)) }
fn _1069(a: &mut Tally, b: &Rule, c: NodeId, d: bool) { is::<VoteResult>(Tally::record(a, b, c, d)) }
fn _1074(a: VoteResult) { match a { VoteResult::Pending => {} VoteResult::Won => {} VoteResult::Lost => {} } }
fn _1075() where VoteResult: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1076(a: PhaseAnalysis) { _ = PhaseAnalysis { threshold: any::<Weight>(), possible: any::<bool>(), survival: any::<QuorumCrashTolerance>(), smallest: any::<Vec<NodeSet>>(), smallest_more: any::<bool>(), power: any::<Vec<f64>>(), idle: any::<NodeSet>() } }
fn _1077() where PhaseAnalysis: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _1078(a: PhasePairOverlap) { _ = PhasePairOverlap { a: any::<Phase>(), b: any::<Phase>(), meeting: any::<IntersectionCheck>() } }
fn _1079() where PhasePairOverlap: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _1080(a: QuorumAnalysis) { _ = QuorumAnalysis { meetings: any::<Vec<PhasePairOverlap>>(), survival: any::<QuorumCrashTolerance>(), phases: any::<Vec<PhaseAnalysis>>() } }
fn _1081() where QuorumAnalysis: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _1082(a: &QuorumAnalysis) { is::<bool>(QuorumAnalysis::is_safe(a)) }
fn _1084(a: &Rule, b: &[(Phase, Phase)]) { is::<QuorumAnalysis>(quorate_lab::quorum::verdict(a, b)) }
fn _1086(a: SystemParameter) { _ = SystemParameter { name: any::<&'static str>(), is_list: any::<bool>(), range: any::<(u32, u32)>() } }
fn _1087() where SystemParameter: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1088(a: WellKnownSystem) { match a { WellKnownSystem::Grid { rows: a, columns: b } => { is::<usize>(a); is::<usize>(b) } WellKnownSystem::Tree { levels: a } => { is::<usize>(a) } WellKnownSystem::Hierarchy { branches: a } => { is::<Vec<usize>>(a) } WellKnownSystem::Wall { rows: a } => { is::<Vec<usize>>(a) } WellKnownSystem::Wheel { n: a } => { is::<usize>(a) } WellKnownSystem::Plane { order: a } => { is::<usize>(a) } WellKnownSystem::Sites { n: a } => { is::<usize>(a) } } }
fn _1089() where WellKnownSystem: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1090() { is::<&[(&'static str, &'static [SystemParameter])]>(&WellKnownSystem::KINDS) }
fn _1091(a: usize, b: &[Vec<usize>]) { is::<WellKnownSystem>(WellKnownSystem::of(a, b)) }
fn _1092(a: &WellKnownSystem) { is::<(usize, Vec<Vec<usize>>)>(WellKnownSystem::parts(a)) }
fn _1093(a: &WellKnownSystem) { is::<usize>(WellKnownSystem::nodes(a)) }
fn _1094(a: &WellKnownSystem) { is::<[Expr; 2]>(WellKnownSystem::rules(a)) }
fn _1095(a: &WellKnownSystem) { is::<Expr>(WellKnownSystem::coterie(a)) }
fn _1096(a: &WellKnownSystem) { is::<Vec<Vec<NodeSet>>>(WellKnownSystem::groups(a)) }
fn _1097(a: usize) { is::<Vec<WellKnownSystem>>(WellKnownSystem::of_size(a)) }
fn _1098(a: PlannedReconfiguration) { _ = PlannedReconfiguration { at: any::<Time>(), by: any::<ReconfigurationMethod>(), rule: any::<Rule>() } }
fn _1099() where PlannedReconfiguration: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _1100(a: ReconfigurationMethod) { match a { ReconfigurationMethod::Log => {} ReconfigurationMethod::Hand => {} } }
fn _1101() where ReconfigurationMethod: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1107(a: &mut Client, b: Op, c: NodeId, d: Time) { is::<_>(Client::start_request(a, b, c, d)) }
fn _1108(a: &Client, b: u64, c: u32) { is::<Span>(Client::pause_after_request(a, b, c)) }
fn _1110(a: &mut Client, b: Time) { is::<_>(Client::handle_timeout(a, b)) }
fn _1111(a: &mut Client, b: u32, c: NodeId, d: Outcome, e: Option<std::sync::Arc<CausalContext>>, f: Time) { is::<_>(Client::handle_reply(a, b, c, d, e, f)) }
fn _1113(a: ClientPlan) { _ = ClientPlan { start: any::<Time>(), limit: any::<Option<u32>>(), pace: any::<Pace>(), in_turn: any::<bool>(), target: any::<Option<NodeId>>(), local: any::<bool>(), asks: any::<WorkloadKind>(), reads: any::<u8>(), cas: any::<u8>(), key: any::<Key>(), keys: any::<u8>(), retry: any::<Span>() } }
fn _1124(a: WorkloadKind) { match a { WorkloadKind::Registers => {} WorkloadKind::Versions => {} WorkloadKind::Locks => {} WorkloadKind::Tree => {} WorkloadKind::Pairs => {} } }
fn _1125() where WorkloadKind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _1126() { is::<&[WorkloadKind]>(&WorkloadKind::ALL) }
fn _1131(a: EpochCost) { _ = EpochCost { epoch: any::<u32>(), delays: any::<u32>(), messages: any::<u32>(), writes: any::<Option<u32>>() } }
fn _1132() where EpochCost: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1133(a: &Trace, b: usize, c: &Spec, d: usize, e: u32, f: Index) { is::<Option<EpochCost>>(quorate_lab::sim::epoch_cost(a, b, c, d, e, f)) }
fn _1138(a: &Delay, b: &mut RandomStream) { is::<Span>(Delay::draw(a, b)) }
fn _1146<P: Protocol, This: Executor<P>>(a: &mut This, b: RequestId, c: Outcome, d: Option<std::sync::Arc<CausalContext>>) { <This as Executor<P>>::reply(a, b, c, d) }
fn _1155() where ActiveFaults: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _1156(a: usize) { is::<ActiveFaults>(ActiveFaults::new(a)) }
fn _1157(a: &ActiveFaults, b: NodeId, c: NodeId) { is::<bool>(ActiveFaults::cuts(a, b, c)) }
fn _1158(a: &ActiveFaults, b: NodeId) { is::<NodeSet>(ActiveFaults::unreachable(a, b)) }
const fn _1159(a: &ActiveFaults) { is::<u32>(ActiveFaults::loss_ppm(a)) }
fn _1160(a: &mut ActiveFaults, b: &[Fault], c: u16, d: bool) { ActiveFaults::turn(a, b, c, d) }
fn _1161(a: &ActiveFaults, b: &[Fault], c: NodeId, d: NodeId) { is::<_>(ActiveFaults::extra(a, b, c, d)) }
fn _1162(a: &ActiveFaults, b: &[Fault], c: NodeId, d: bool) { is::<bool>(ActiveFaults::holds(a, b, c, d)) }
fn _1163(a: ManualAction) { match a { ManualAction::Drop { message: a, at: b } => { is::<MessageSelector>(a); is::<Time>(b) } ManualAction::Deliver { message: a, at: b } => { is::<MessageSelector>(a); is::<Time>(b) } ManualAction::Hold { message: a, at: b, until: c } => { is::<MessageSelector>(a); is::<Time>(b); is::<Option<Time>>(c) } ManualAction::Delay { message: a, by: b } => { is::<MessageSelector>(a); is::<Span>(b) } ManualAction::Duplicate { message: a, by: b } => { is::<MessageSelector>(a); is::<Span>(b) } ManualAction::Timeout { node: a, timer: b, at: c } => { is::<NodeId>(a); is::<u8>(b); is::<Time>(c) } ManualAction::PutOff { node: a, timer: b, by: c, at: d } => { is::<NodeId>(a); is::<u8>(b); is::<Span>(c); is::<Time>(d) } ManualAction::Propose { node: a, op: b, at: c } => { is::<NodeId>(a); is::<Op>(b); is::<Time>(c) } } }
fn _1164() where ManualAction: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
const fn _1165(a: &ManualAction) { is::<Option<MessageSelector>>(ManualAction::message(a)) }
const fn _1166(a: &ManualAction) { is::<Option<Time>>(ManualAction::at(a)) }
fn _1167(a: ManualAction, b: MessageSelector) { is::<ManualAction>(ManualAction::with_message(a, b)) }
fn _1168(a: Frame) { _ = Frame { at: any::<Time>(), event: any::<u32>(), nodes: any::<Vec<NodeFrame>>(), flights: any::<Vec<InFlightMessage>>() } }
fn _1170(a: InFlightMessage) { _ = InFlightMessage { from: any::<NodeId>(), to: any::<NodeId>(), kind: any::<u8>(), nth: any::<u32>(), copy: any::<bool>(), sent: any::<Time>(), arrives: any::<Time>(), held: any::<Option<(Time, Time)>>(), lost: any::<Option<LossReason>>(), brief: any::<Fact>(), counts: any::<bool>() } }
fn _1171() where InFlightMessage: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _1172(a: &InFlightMessage) { is::<MessageName>(InFlightMessage::name(a)) }
fn _1173(a: &InFlightMessage, b: Time) { is::<bool>(InFlightMessage::is_held(a, b)) }
fn _1174(a: &InFlightMessage, b: Time) { is::<f32>(InFlightMessage::progress(a, b)) }
fn _1175(a: NodeFrame) { _ = NodeFrame { id: any::<NodeId>(), weight: any::<u8>(), rule: any::<Option<Rule>>(), health: any::<Health>(), role: any::<u8>(), epoch: any::<u32>(), leads: any::<bool>(), last: any::<u32>(), commit: any::<u32>(), timer: any::<Option<(u8, Timer)>>(), gathering: any::<Option<QuorumProgress>>(), unreachable: any::<NodeSet>() } }
fn _1184(a: MessageSelector) { match a { MessageSelector::Named { 0: a } => { is::<MessageName>(a) } MessageSelector::Numbered { 0: a } => { is::<u32>(a) } } }
fn _1185() where MessageSelector: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + From<MessageName> {}
fn _1187() where MessageRecordSearch: Send + Sync + Clone + std::fmt::Debug {}
fn _1188(a: &[MessageSelector], b: &Trace, c: &Spec) { is::<MessageRecordSearch>(MessageRecordSearch::new(a, b, c)) }
fn _1189(a: &mut MessageRecordSearch, b: &Trace, c: &Spec, d: usize) { is::<bool>(MessageRecordSearch::follow(a, b, c, d)) }
fn _1190(a: &MessageRecordSearch, b: MessageSelector, c: &Trace, d: &Spec) { is::<Option<MessageRecords>>(MessageRecordSearch::of(a, b, c, d)) }
fn _1191(a: MessageRecords) { _ = MessageRecords { sent: any::<usize>(), end: any::<Option<usize>>() } }
fn _1192() where MessageRecords: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1193(a: Envelope) { is::<&NodeId>(&a.from); is::<&NodeId>(&a.to); is::<&u8>(&a.kind); is::<&u32>(&a.nth); is::<&bool>(&a.copy); is::<&Time>(&a.sent); is::<&Time>(&a.arrives); is::<&Option<(Time, Time)>>(&a.held); is::<&Option<LossReason>>(&a.lost); is::<&Fact>(&a.brief) }
fn _1196(a: CompletedQuorum) { is::<&NodeId>(&a.by); is::<&Phase>(&a.phase); is::<&u32>(&a.epoch); is::<&NodeSet>(&a.members); is::<&(Weight, Weight)>(&a.votes); is::<&Time>(&a.at); is::<&u32>(&a.event); is::<&Option<(Index, Index)>>(&a.slots); is::<&Option<Value>>(&a.value) }
fn _1197() where CompletedQuorum: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1198(a: &CompletedQuorum, b: Index) { is::<bool>(CompletedQuorum::covers(a, b)) }
fn _1202<This: Nodes>(a: &This, b: NodeId) { is::<Option<RegisterVersion>>(<This as Nodes>::held(a, b)) }
fn _1210<This: Nodes>(a: &This) { is::<Option<Vec<CompletedQuorum>>>(<This as Nodes>::quorums(a)) }
fn _1215(a: ObservedClientEvent<'static>) { _ = ObservedClientEvent { at: any::<Time>(), event: any::<u32>(), place: any::<u32>(), operation: any::<&Operation>() } }
fn _1216() where ObservedClientEvent<'static>: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1217(a: ObservedStep<'static>) { _ = ObservedStep { at: any::<Time>(), event: any::<u32>(), node: any::<NodeId>(), decided: any::<&[(Index, Entry)]>(), requested: any::<&[Command]>(), booted: any::<bool>() } }
fn _1218() where ObservedStep<'static>: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1219<This: Observer>(a: &mut This, b: &dyn Nodes, c: &ObservedStep<'_>) { <This as Observer>::observe(a, b, c) }
fn _1221<This: Observer>(a: &mut This, b: &ObservedClientEvent<'_>) { <This as Observer>::heard(a, b) }
fn _1225<This: Observer>(a: &This) { is::<&[MissedDeadline]>(<This as Observer>::stuck(a)) }
fn _1226<This: Observer>(a: &This) { is::<&[InconclusivePeriod]>(<This as Observer>::undecided(a)) }
fn _1227<This: Observer>(a: &This) { is::<Option<&ForkEvidence>>(<This as Observer>::evidence(a)) }
fn _1228<This: Observer>(a: &This) { is::<Vec<PropertyResult>>(<This as Observer>::standings(a)) }
fn _1229() { struct This; impl Observer for This { fn observe(self: &mut This, _: &dyn Nodes, _: &ObservedStep<'_>) { any() } fn violations(self: &This) -> &[Violation] { any() } } }
fn _1234(a: Plan) { _ = Plan { rule: any::<Rule>(), seed: any::<u64>(), network: any::<Network>(), disk: any::<Delay>(), clocks: any::<Vec<Clock>>(), logs: any::<Vec<Vec<Term>>>(), faults: any::<Vec<Fault>>(), interventions: any::<Vec<ManualAction>>(), changes: any::<Vec<PlannedReconfiguration>>(), clients: any::<Vec<ClientPlan>>(), timers_by_hand: any::<bool>() } }
fn _1239(a: &Plan) { is::<Span>(Plan::message_chain_time(a)) }
fn _1241(a: &Plan, b: bool) { is::<Span>(Plan::client_failover_time(a, b)) }
fn _1252(a: RandomSource) { match a { RandomSource::Link => {} RandomSource::Timer => {} RandomSource::Disk => {} RandomSource::Client => {} RandomSource::Storm => {} RandomSource::Search => {} RandomSource::Sweep => {} } }
fn _1253() where RandomSource: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1254() where RandomStream: Send + Sync + Clone + std::fmt::Debug {}
fn _1255(a: u64, b: RandomSource, c: u32, d: u32) { is::<RandomStream>(RandomStream::of(a, b, c, d)) }
fn _1256(a: &mut RandomStream) { is::<u64>(RandomStream::bits(a)) }
fn _1257(a: &mut RandomStream, b: u64) { is::<u64>(RandomStream::below(a, b)) }
fn _1258(a: &mut RandomStream) { is::<f64>(RandomStream::unit(a)) }
fn _1259(a: &mut RandomStream, b: u32) { is::<bool>(RandomStream::chance(a, b)) }
fn _1260(a: &mut RandomStream, b: SpanRange) { is::<Span>(RandomStream::span(a, b)) }
fn _1261(a: u64, b: usize, c: usize, d: Time, e: Time) { is::<Vec<Fault>>(quorate_lab::sim::random_faults(a, b, c, d, e)) }
fn _1262(a: LossReason) { match a { LossReason::Chance => {} LossReason::Cut => {} LossReason::Down => {} LossReason::Broken => {} LossReason::Hand => {} } }
fn _1263() where LossReason: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _1264(a: LossReason) { is::<&'static str>(LossReason::name(a)) }
fn _1265(a: Record) { is::<&u32>(&a.at_us); is::<&RecordKind>(&a.kind); is::<&NodeId>(&a.node); is::<&NodeId>(&a.peer) }
fn _1267(a: Time, b: NodeId, c: RecordDetail) { is::<Record>(Record::new(a, b, c)) }
fn _1269(a: &Record) { is::<RecordDetail>(Record::detail(a)) }
fn _1279(a: RecordDetail) { match a { RecordDetail::Send { message: a, takes: b } => { is::<Fact>(a); is::<Span>(b) } RecordDetail::Arrive { sent: a } => { is::<usize>(a) } RecordDetail::Vanish { sent: a, why: b } => { is::<usize>(a); is::<LossReason>(b) } RecordDetail::Timer { timer: a } => { is::<u8>(a) } RecordDetail::Because { rule: a } => { is::<Fact>(a) } RecordDetail::Role { role: a, epoch: b, leads: c } => { is::<u8>(a); is::<u32>(b); is::<bool>(c) } RecordDetail::Decide { slot: a, command: b } => { is::<Index>(a); is::<Command>(b) } RecordDetail::Written => {} RecordDetail::Boot => {} RecordDetail::Crash { amnesia: a } => { is::<bool>(a) } RecordDetail::Pause => {} RecordDetail::Resume => {} RecordDetail::Fault { which: a, opens: b } => { is::<usize>(a); is::<bool>(b) } RecordDetail::Call { command: a, attempt: b } => { is::<Command>(a); is::<u32>(b) } RecordDetail::Return { request: a, outcome: b, takes: c } => { is::<RequestId>(a); is::<Outcome>(b); is::<Span>(c) } RecordDetail::LostRequest { command: a, cut: b } => { is::<Command>(a); is::<bool>(b) } RecordDetail::LostAnswer { request: a, outcome: b } => { is::<RequestId>(a); is::<Outcome>(b) } RecordDetail::Hand { timer: a, put_off: b, in_vain: c } => { is::<u8>(a); is::<Span>(b); is::<Option<TimerNoEffectReason>>(c) } RecordDetail::Level { level: a } => { is::<i64>(a) } RecordDetail::Change { which: a, by_log: b } => { is::<usize>(a); is::<bool>(b) } } }
fn _1280() where RecordDetail: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1281(a: RecordKind) { match a { RecordKind::Send => {} RecordKind::Arrive => {} RecordKind::Vanish => {} RecordKind::Timer => {} RecordKind::Because => {} RecordKind::Role => {} RecordKind::Decide => {} RecordKind::Written => {} RecordKind::Boot => {} RecordKind::Crash => {} RecordKind::Pause => {} RecordKind::Resume => {} RecordKind::Fault => {} RecordKind::Call => {} RecordKind::Return => {} RecordKind::Unheard => {} RecordKind::Hand => {} RecordKind::Level => {} RecordKind::Change => {} } }
fn _1282() where RecordKind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _1283(a: RecordKind) { is::<&'static str>(RecordKind::name(a)) }
fn _1284(a: TimerNoEffectReason) { match a { TimerNoEffectReason::Paused => {} TimerNoEffectReason::Down => {} TimerNoEffectReason::Idle => {} } }
fn _1285() where TimerNoEffectReason: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1286() where RecordFilter: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1287(a: &[RecordKind]) { is::<RecordFilter>(RecordFilter::of(a)) }
fn _1288(a: u32, b: u32) { is::<RecordFilter>(RecordFilter::of_slots(a, b)) }
fn _1289(a: &Spec, b: NoticeLevel) { is::<RecordFilter>(RecordFilter::of_notice(a, b)) }
const fn _1290(a: RecordFilter, b: RecordKind, c: u8) { is::<RecordFilter>(RecordFilter::and(a, b, c)) }
fn _1291(a: RecordFilter, b: &Spec, c: NoticeLevel) { is::<RecordFilter>(RecordFilter::and_rules(a, b, c)) }
const fn _1292(a: RecordFilter, b: NodeId) { is::<RecordFilter>(RecordFilter::at(a, b)) }
fn _1304(a: RunPosition) { match a { RunPosition::Time { 0: a } => { is::<Time>(a) } RunPosition::Event { 0: a } => { is::<u32>(a) } } }
fn _1305() where RunPosition: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1306<This: SimulatedRun>(a: &This) { is::<&'static Spec>(<This as SimulatedRun>::spec(a)) }
fn _1307<This: SimulatedRun>(a: &This) { is::<&Plan>(<This as SimulatedRun>::plan(a)) }
fn _1308<This: SimulatedRun>(a: &This) { is::<bool>(<This as SimulatedRun>::reconfigures(a)) }
fn _1309<This: SimulatedRun>(a: &This) { is::<&Rule>(<This as SimulatedRun>::rule(a)) }
fn _1310<This: SimulatedRun>(a: &mut This, b: u32) { is::<Progress>(<This as SimulatedRun>::advance(a, b)) }
fn _1311<This: SimulatedRun>(a: &This) { is::<Time>(<This as SimulatedRun>::computed(a)) }
fn _1312<This: SimulatedRun>(a: &This) { is::<Time>(<This as SimulatedRun>::end(a)) }
fn _1313<This: SimulatedRun>(a: &This) { is::<&Trace>(<This as SimulatedRun>::trace(a)) }
fn _1314<This: SimulatedRun>(a: &This) { is::<&History>(<This as SimulatedRun>::history(a)) }
fn _1315<This: SimulatedRun>(a: &This) { is::<&[Violation]>(<This as SimulatedRun>::violations(a)) }
fn _1316<This: SimulatedRun>(a: &This) { is::<&[MissedDeadline]>(<This as SimulatedRun>::stuck(a)) }
fn _1317<This: SimulatedRun>(a: &This) { is::<&[InconclusivePeriod]>(<This as SimulatedRun>::undecided(a)) }
fn _1318<This: SimulatedRun>(a: &This) { is::<Vec<PropertyResult>>(<This as SimulatedRun>::standings(a)) }
fn _1319<This: SimulatedRun>(a: &mut This) { is::<bool>(<This as SimulatedRun>::shed(a)) }
fn _1320<This: SimulatedRun>(a: &mut This, b: RunPosition) { <This as SimulatedRun>::seek(a, b) }
fn _1321<This: SimulatedRun>(a: &This, b: RunPosition) { is::<Option<u32>>(<This as SimulatedRun>::replays_from(a, b)) }
fn _1322<This: SimulatedRun>(a: &This) { is::<(Time, u32)>(<This as SimulatedRun>::moment(a)) }
fn _1323<This: SimulatedRun>(a: &This, b: &mut Frame) { <This as SimulatedRun>::frame(a, b) }
fn _1324<This: SimulatedRun>(a: &This, b: NodeId) { is::<Option<&Log>>(<This as SimulatedRun>::log(a, b)) }
fn _1325<This: SimulatedRun>(a: &This, b: NodeId, c: &mut Vec<InspectorField>) { <This as SimulatedRun>::fields(a, b, c) }
fn _1326<This: SimulatedRun>(a: &This, b: NodeId) { is::<NodeSet>(<This as SimulatedRun>::neighbours(a, b)) }
fn _1327<This: SimulatedRun>(a: &This, b: NodeId, c: &mut Vec<StateCell>) { <This as SimulatedRun>::cells(a, b, c) }
fn _1328<This: SimulatedRun>(a: &This, b: NodeId) { is::<Inspection<'_>>(<This as SimulatedRun>::inspect(a, b)) }
fn _1329<This: SimulatedRun>(a: &This, b: NodeId) { is::<Option<Inspection<'_>>>(<This as SimulatedRun>::inspect_last(a, b)) }
fn _1330<This: SimulatedRun>(a: &This, b: NodeId, c: &mut Vec<StateCell>) { <This as SimulatedRun>::cells_last(a, b, c) }
fn _1331<This: SimulatedRun>(a: &This, b: NodeId) { is::<Card>(<This as SimulatedRun>::card(a, b)) }
fn _1332<This: SimulatedRun>(a: &This, b: NodeId) { is::<Vec<(String, String, bool)>>(<This as SimulatedRun>::variables(a, b)) }
fn _1333<This: SimulatedRun>(a: &This) { is::<Option<&ForkEvidence>>(<This as SimulatedRun>::evidence(a)) }
fn _1334<This: SimulatedRun>(a: &This, b: MessageName, c: Forgery) { is::<bool>(<This as SimulatedRun>::can_forge(a, b, c)) }
fn _1335<This: SimulatedRun>(a: &This) { is::<bool>(<This as SimulatedRun>::is_overgrown(a)) }
fn _1336<This: SimulatedRun>(a: &This) { is::<Vec<CompletedQuorum>>(<This as SimulatedRun>::quorums(a)) }
fn _1337() { struct This; impl SimulatedRun for This { fn spec(self: &This) -> &'static Spec { any() } fn plan(self: &This) -> &Plan { any() } fn reconfigures(self: &This) -> bool { any() } fn advance(self: &mut This, _: u32) -> Progress { any() } fn computed(self: &This) -> Time { any() } fn end(self: &This) -> Time { any() } fn trace(self: &This) -> &Trace { any() } fn history(self: &This) -> &History { any() } fn violations(self: &This) -> &[Violation] { any() } fn stuck(self: &This) -> &[MissedDeadline] { any() } fn undecided(self: &This) -> &[InconclusivePeriod] { any() } fn standings(self: &This) -> Vec<PropertyResult> { any() } fn seek(self: &mut This, _: RunPosition) { any() } fn moment(self: &This) -> (Time, u32) { any() } fn frame(self: &This, _: &mut Frame) { any() } fn log(self: &This, _: NodeId) -> Option<&Log> { any() } fn fields(self: &This, _: NodeId, _: &mut Vec<InspectorField>) { any() } fn neighbours(self: &This, _: NodeId) -> NodeSet { any() } fn cells(self: &This, _: NodeId, _: &mut Vec<StateCell>) { any() } fn inspect(self: &This, _: NodeId) -> Inspection<'_> { any() } fn inspect_last(self: &This, _: NodeId) -> Option<Inspection<'_>> { any() } fn cells_last(self: &This, _: NodeId, _: &mut Vec<StateCell>) { any() } } }
fn _1351(a: &Trace, b: &Trace) { is::<Option<Time>>(Trace::first_difference_time(a, b)) }
fn _1353(a: &Trace, b: std::ops::Range<usize>, c: &[RecordKind], d: &[bool]) { is::<Vec<usize>>(Trace::select(a, b, c, d)) }
fn _1354(a: &Trace, b: std::ops::Range<usize>, c: &RecordFilter, d: &mut dyn FnMut(usize, &Record) -> bool) { is::<Option<usize>>(Trace::first(a, b, c, d)) }
fn _1355(a: &Trace, b: std::ops::Range<usize>, c: &RecordFilter, d: &mut dyn FnMut(usize, &Record) -> bool) { is::<Option<usize>>(Trace::last(a, b, c, d)) }
fn _1357(a: &Trace, b: RecordKind) { is::<_>(Trace::of_kind(a, b)) }
fn _1364(a: &Trace, b: &Record, c: &Spec) { is::<NoticeLevel>(Trace::notice(a, b, c)) }
fn _1382(a: Assumption) { match a { Assumption::Whole => {} Assumption::Heard => {} Assumption::InTime { 0: a } => { is::<fn(&Settings) -> TimeoutBudget>(a) } Assumption::CrashStop => {} Assumption::Timers => {} Assumption::Apart => {} } }
fn _1386(a: TimeoutBudget) { _ = TimeoutBudget { patience: any::<Span>(), pause: any::<Span>(), messages: any::<u64>(), writes: any::<u64>(), grace: any::<u64>() } }
fn _1387() where TimeoutBudget: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1398(a: &quorate_protocols::catalogue::Entry, b: &str) { is::<Option<&'static UnguaranteedProperty>>(quorate_protocols::catalogue::Entry::unpromised(a, b)) }
fn _1399(a: &quorate_protocols::catalogue::Entry, b: &str, c: &Plan, d: &Settings) { is::<Option<Text>>(quorate_protocols::catalogue::Entry::unmet_condition(a, b, c, d)) }
fn _1402(a: &quorate_protocols::catalogue::Entry) { is::<Vec<(PropertyKind, &'static PropertySpec)>>(quorate_protocols::catalogue::Entry::property_specs(a)) }
fn _1412(a: Details) { is::<&&'static Spec>(&a.spec); is::<&ProtocolSummary>(&a.about); is::<&fn() -> Vec<Box<dyn Property>>>(&a.properties); is::<&fn(&Setup<'_>) -> Goals>(&a.goals); is::<&Option<PredictedMetricsFn>>(&a.figures); is::<&Option<Model>>(&a.model); is::<&&'static [UnguaranteedProperty]>(&a.unpromised); is::<&Option<UnmetConditionFn>>(&a.conditions); is::<&bool>(&a.fifo); is::<&bool>(&a.takes_logs); is::<&TopologySupport>(&a.heeds); is::<&&'static str>(&a.keywords); is::<&Option<&'static str>>(&a.deciding); is::<&&'static [(&'static str, &'static str)]>(&a.scenarios) }
fn _1415(a: ProtocolSummary) { _ = ProtocolSummary { problem: any::<Text>(), solves: any::<&'static [Problem]>(), guarantees: any::<Text>(), cost: any::<Text>(), tolerates: any::<Text>(), misreadings: any::<&'static [Text]>() } }
fn _1416() where ProtocolSummary: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1417(a: UnguaranteedProperty) { _ = UnguaranteedProperty { property: any::<&'static str>(), why: any::<Text>(), assumes: any::<&'static [Assumption]>() } }
fn _1418() where UnguaranteedProperty: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1420(a: &'static quorate_protocols::catalogue::Entry, b: Plan, c: &Settings, d: Time) { is::<Box<dyn SimulatedRun>>(quorate_protocols::catalogue::open(a, b, c, d)) }
fn _1421(a: &'static quorate_protocols::catalogue::Entry, b: &Rule, c: &Settings, d: Bounds) { is::<BoundedSystem>(quorate_protocols::catalogue::bounded(a, b, c, d)) }
fn _1424() { is::<&'static [MessageSpec]>(quorate_protocols::locking::messages::Message::WORDS) }
fn _1447(a: &CriticalSection, b: &Disk, c: &mut Vec<StateCell>) { quorate_protocols::locking::cells(a, b, c) }
fn _1448(a: &LockingConfig, b: NodeId, c: &CriticalSection, d: &Disk, e: &mut Vec<InspectorField>) { quorate_protocols::locking::fields(a, b, c, d, e) }
fn _1449() where CriticalSection: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
const fn _1450(a: &CriticalSection) { is::<Option<HeldLease>>(CriticalSection::held_lease(a)) }
fn _1451(a: &CriticalSection) { is::<Option<Lease>>(CriticalSection::lease(a)) }
fn _1452(a: &CriticalSection) { is::<Option<Key>>(CriticalSection::awaited_lock(a)) }
fn _1453(a: &CriticalSection) { is::<u8>(CriticalSection::role(a)) }
fn _1454(a: &CriticalSection) { is::<u32>(CriticalSection::queued_request_count(a)) }
fn _1455<P: Locking>(a: &mut CriticalSection, b: Option<quorate_protocols::locking::Timer>, c: &mut StepContext<'_, P>) { is::<LockActions>(CriticalSection::check_lease_expiry::<P>(a, b, c)) }
fn _1456<P: Locking>(a: &mut CriticalSection, b: &LockingConfig, c: Command, d: &mut StepContext<'_, P>) { is::<LockActions>(CriticalSection::on_request::<P>(a, b, c, d)) }
fn _1457<P: Locking>(a: &mut CriticalSection, b: &LockingConfig, c: HeldLease, d: &mut StepContext<'_, P>) { CriticalSection::granted::<P>(a, b, c, d) }
fn _1458<P: Locking>(a: &mut CriticalSection, b: LocalTime, c: &mut StepContext<'_, P>) { CriticalSection::extend_lease::<P>(a, b, c) }
fn _1459<P: Locking>(a: &mut CriticalSection, b: &LockingConfig, c: NodeId, d: &Opened, e: &mut StepContext<'_, P>) { is::<LockActions>(CriticalSection::on_opened::<P>(a, b, c, d, e)) }
fn _1460<P: Locking>(a: &mut CriticalSection, b: &LockingConfig, c: &mut StepContext<'_, P>) { CriticalSection::on_work::<P>(a, b, c) }
fn _1461<P: Locking>(a: &mut CriticalSection, b: &LockingConfig, c: NodeId, d: &Stored, e: &mut StepContext<'_, P>) { is::<LockActions>(CriticalSection::on_stored::<P>(a, b, c, d, e)) }
fn _1462<P: Locking>(a: &mut CriticalSection, b: NodeId, c: &Refused, d: &mut StepContext<'_, P>) { is::<LockActions>(CriticalSection::on_refused::<P>(a, b, c, d)) }
fn _1463<P: Locking>(a: &mut CriticalSection, b: &mut StepContext<'_, P>) { is::<LockActions>(CriticalSection::on_lease::<P>(a, b)) }
fn _1464<P: Locking>(a: &mut CriticalSection, b: HeldLease, c: &mut StepContext<'_, P>) { is::<LockActions>(CriticalSection::handle_lost_lease::<P>(a, b, c)) }
fn _1465<P: Locking>(a: &mut CriticalSection, b: HeldLease, c: &mut StepContext<'_, P>) { is::<LockActions>(CriticalSection::start_over::<P>(a, b, c)) }
fn _1466<P: Locking>(a: &mut CriticalSection, b: &LockingConfig, c: &mut StepContext<'_, P>) { is::<Option<LockActions>>(CriticalSection::on_retry::<P>(a, b, c)) }
fn _1467(a: HeldLease) { _ = HeldLease { key: any::<Key>(), token: any::<u32>(), until: any::<LocalTime>(), over: any::<bool>() } }
fn _1468() where HeldLease: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1469(a: LockActions) { _ = LockActions { back: any::<Option<HeldLease>>(), ask: any::<Option<Key>>() } }
fn _1470() where LockActions: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1471<P: Locking>(a: NodeId, b: &mut StepContext<'_, P>) { is::<LockActions>(quorate_protocols::locking::ignore::<P>(a, b)) }
fn _1475() { is::<&'static [RoleSpec]>(Role::WORDS) }
fn _1476() { is::<u8>(quorate_protocols::locking::SERVER_ROLE_OFFSET) }
fn _1479() { is::<&'static [TimerSpec]>(quorate_protocols::locking::Timer::WORDS) }
fn _1483<P: Locking>(a: &mut Disk, b: &LockingConfig, c: NodeId, d: &Open, e: &mut StepContext<'_, P>) { Storage::on_open::<P>(a, b, c, d, e) }
fn _1484<P: Locking>(a: &mut Disk, b: &LockingConfig, c: NodeId, d: &Write, e: &mut StepContext<'_, P>) { Storage::on_write::<P>(a, b, c, d, e) }
fn _1487() { is::<&'static [RuleSpec]>(Why::WORDS) }
fn _1488(a: LockNodeRoles) { _ = LockNodeRoles { servers: any::<NodeSet>(), clients: any::<NodeSet>(), storage: any::<NodeId>() } }
fn _1489() where LockNodeRoles: Send + Sync + Clone + std::fmt::Debug {}
fn _1490(a: &[u8]) { is::<LockNodeRoles>(LockNodeRoles::of(a)) }
fn _1491(a: LockingConfig) { _ = LockingConfig { crew: any::<LockNodeRoles>(), work: any::<SpanRange>(), retry: any::<SpanRange>(), fencing: any::<bool>(), late_writes: any::<bool>() } }
fn _1492() where LockingConfig: Send + Sync + Clone + std::fmt::Debug {}
fn _1493(a: &[u8], b: &Settings, c: bool) { is::<LockingConfig>(LockingConfig::new(a, b, c)) }
fn _1494(a: &Spec, b: &Setup<'_>) { is::<Rule>(quorate_protocols::locking::grant_quorum_rule(a, b)) }
fn _1495(a: &Setup<'_>) { is::<u64>(quorate_protocols::locking::max_hold_time_us(a)) }
fn _1496(a: &Setup<'_>) { is::<u64>(quorate_protocols::locking::max_lock_wait_us(a)) }
fn _1497(a: Disk) { _ = Disk { seq: any::<u32>(), store: any::<Kv>(), highest: any::<std::collections::BTreeMap<Key, u32>>(), access: any::<Option<ResourceAccess>>() } }
fn _1499(a: &mut Disk, b: &LockDiskWrite) { Disk::apply(a, b) }
fn _1501(a: LockDiskWrite) { match a { LockDiskWrite::Seq { 0: a } => { is::<u32>(a) } LockDiskWrite::Access { 0: a } => { is::<ResourceAccess>(a) } LockDiskWrite::Store { 0: a, 1: b } => { is::<ResourceAccess>(a); is::<Command>(b) } } }
fn _1502() where LockDiskWrite: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1505<This: Locking>(a: LockDiskWrite) { is::<<<This as Protocol>::Durable as Durable>::Write>(<This as Locking>::note(a)) }
fn _1507<This: Locking>(a: &Disk, b: Command, c: &mut StepContext<'_, This>) { <This as Locking>::stored(a, b, c) }
fn _1508<P: Locking>(a: &mut Disk, b: LockDiskWrite, c: &mut StepContext<'_, P>) { quorate_protocols::locking::write::<P>(a, b, c) }
fn _1513() { is::<&'static [MessageSpec]>(quorate_protocols::abd::Message::WORDS) }
fn _1529() { is::<&'static [RoleSpec]>(quorate_protocols::abd::Role::WORDS) }
fn _1537() { is::<&'static [TimerSpec]>(quorate_protocols::abd::Timer::WORDS) }
fn _1541() { is::<&'static [RuleSpec]>(quorate_protocols::abd::Why::WORDS) }
fn _1550() where ValuesConverge: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _1551(a: i64, b: i64) { is::<ValuesConverge>(ValuesConverge::new(a, b)) }
fn _1579() { is::<&'static [RoleSpec]>(quorate_protocols::average::Role::WORDS) }
fn _1595() { is::<&'static [TimerSpec]>(quorate_protocols::average::Timer::WORDS) }
fn _1598() { is::<&'static [RuleSpec]>(quorate_protocols::average::Why::WORDS) }
fn _1602() { is::<&'static [MessageSpec]>(quorate_protocols::average::Message::WORDS) }
fn _1611(a: &quorate_protocols::average::Config) { is::<&[i64]>(quorate_protocols::average::Config::initial_values(a)) }
fn _1613(a: &Setup<'_>) { is::<(Shape, Scheme)>(quorate_protocols::average::shape_and_scheme(a)) }
fn _1622() { is::<&'static [MessageSpec]>(quorate_protocols::caspaxos::Message::WORDS) }
fn _1639() { is::<&'static [RoleSpec]>(quorate_protocols::caspaxos::Role::WORDS) }
fn _1647() { is::<&'static [TimerSpec]>(quorate_protocols::caspaxos::Timer::WORDS) }
fn _1650() { is::<&'static [RuleSpec]>(quorate_protocols::caspaxos::Why::WORDS) }
fn _1661(a: &quorate_protocols::commit::Config, b: NodeId) { is::<bool>(quorate_protocols::commit::Config::has_predicted_cost(a, b)) }
fn _1666(a: AcceptorRecord) { _ = AcceptorRecord { tx: any::<Ballot>(), deal: any::<TransactionInfo>(), promised: any::<Ballot>(), accepted: any::<Vec<(NodeId, Ballot, bool)>>() } }
fn _1667() where AcceptorRecord: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1668(a: quorate_protocols::commit::Durable) { _ = quorate_protocols::commit::Durable { era: any::<u32>(), life: any::<u32>(), round: any::<u32>(), stored: any::<Vec<StoredRegister>>(), prepared: any::<Vec<Transaction>>(), outcomes: any::<Outcomes>(), done: any::<Sessions>(), refused: any::<Sessions>(), commits: any::<Vec<(Ballot, TransactionInfo)>>(), polls: any::<Vec<AcceptorRecord>>() } }
fn _1672(a: &quorate_protocols::commit::Durable, b: Ballot) { is::<Option<&AcceptorRecord>>(quorate_protocols::commit::Durable::acceptor_record(a, b)) }
fn _1676(a: quorate_protocols::commit::Write) { match a { quorate_protocols::commit::Write::Era { 0: a } => { is::<u32>(a) } quorate_protocols::commit::Write::Life { 0: a } => { is::<u32>(a) } quorate_protocols::commit::Write::Prepared { 0: a } => { is::<Transaction>(a) } quorate_protocols::commit::Write::PreCommitted { 0: a } => { is::<Ballot>(a) } quorate_protocols::commit::Write::Settled { tx: a, commit: b, request: c } => { is::<Ballot>(a); is::<bool>(b); is::<Option<RequestId>>(c) } quorate_protocols::commit::Write::Refused { 0: a } => { is::<RequestId>(a) } quorate_protocols::commit::Write::Committed { 0: a, 1: b } => { is::<Ballot>(a); is::<TransactionInfo>(b) } quorate_protocols::commit::Write::Forgot { 0: a } => { is::<Ballot>(a) } quorate_protocols::commit::Write::Promised { 0: a, 1: b, 2: c } => { is::<Ballot>(a); is::<TransactionInfo>(b); is::<Ballot>(c) } quorate_protocols::commit::Write::Accepted { tx: a, deal: b, ballot: c, yes: d, no: e } => { is::<Ballot>(a); is::<TransactionInfo>(b); is::<Ballot>(c); is::<NodeSet>(d); is::<NodeSet>(e) } } }
fn _1680() { is::<&'static [MessageSpec]>(quorate_protocols::commit::Message::WORDS) }
fn _1681(a: ParticipantState) { match a { ParticipantState::Waiting => {} ParticipantState::PreCommitted => {} ParticipantState::Over { 0: a } => { is::<bool>(a) } } }
fn _1682() where ParticipantState: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1698() { is::<&'static [RoleSpec]>(quorate_protocols::commit::Role::WORDS) }
fn _1701() { is::<&'static [TimerSpec]>(quorate_protocols::commit::Timer::WORDS) }
fn _1708() { is::<&'static [RuleSpec]>(quorate_protocols::commit::Why::WORDS) }
fn _1709(a: TransactionInfo) { _ = TransactionInfo { command: any::<Command>(), parties: any::<NodeSet>(), coordinator: any::<NodeId>() } }
fn _1710() where TransactionInfo: Send + Sync + Forge + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Transaction> {}
fn _1716() { is::<PropertySpec>(quorate_protocols::lock_service::properties::TOKENS_RISE) }
fn _1725(a: quorate_protocols::lock_service::Write) { match a { quorate_protocols::lock_service::Write::Raft { 0: a } => { is::<quorate_protocols::raft::Write>(a) } quorate_protocols::lock_service::Write::Own { 0: a } => { is::<LockDiskWrite>(a) } } }
fn _1742(a: quorate_protocols::majority_lock::Write) { match a { quorate_protocols::majority_lock::Write::Own { 0: a } => { is::<LockDiskWrite>(a) } quorate_protocols::majority_lock::Write::Grant { 0: a, 1: b } => { is::<Key>(a); is::<_>(b) } } }
fn _1751() { is::<&'static [RoleSpec]>(Granting::WORDS) }
fn _1759() { is::<&'static [RuleSpec]>(quorate_protocols::majority_lock::Why::WORDS) }
fn _1760() where LeaderOrderBroken: Send + Sync + Clone + std::fmt::Debug + Default + Sometimes {}
fn _1772(a: quorate_protocols::multi_paxos::Write) { match a { quorate_protocols::multi_paxos::Write::Promised { 0: a } => { is::<Ballot>(a) } quorate_protocols::multi_paxos::Write::Hold { slots: a, chosen: b } => { is::<Slots>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Write::Compact { 0: a, 1: b } => { is::<Index>(a); is::<std::sync::Arc<Machine>>(b) } quorate_protocols::multi_paxos::Write::Install { 0: a, 1: b } => { is::<LogBase>(a); is::<std::sync::Arc<Machine>>(b) } } }
fn _1778(a: ChosenSlotsReport) { _ = ChosenSlotsReport { ballot: any::<Ballot>(), chosen: any::<Index>(), behind: any::<u64>() } }
fn _1779() where ChosenSlotsReport: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1795() { is::<&'static [MessageSpec]>(quorate_protocols::multi_paxos::Message::WORDS) }
fn _1805(a: Snapshot) { _ = Snapshot { ballot: any::<Ballot>(), base: any::<LogBase>(), machine: any::<std::sync::Arc<Machine>>() } }
fn _1819() { is::<&'static [RoleSpec]>(Office::WORDS) }
fn _1822(a: quorate_protocols::multi_paxos::Set) { _ = quorate_protocols::multi_paxos::Set { election: any::<SpanRange>(), heartbeat: any::<Span>(), leases: any::<bool>(), window: any::<u32>(), snapshot: any::<u32>(), machine: any::<MachineChoice>() } }
fn _1828() { is::<&'static [TimerSpec]>(quorate_protocols::multi_paxos::Timer::WORDS) }
fn _1831() { is::<&'static [RuleSpec]>(quorate_protocols::multi_paxos::Why::WORDS) }
fn _1840() { is::<&'static [MessageSpec]>(quorate_protocols::paxos::Message::WORDS) }
fn _1855() { is::<&'static [RoleSpec]>(quorate_protocols::paxos::Role::WORDS) }
fn _1863() { is::<&'static [TimerSpec]>(quorate_protocols::paxos::Timer::WORDS) }
fn _1866() { is::<&'static [RuleSpec]>(quorate_protocols::paxos::Why::WORDS) }
fn _1875() where AcknowledgedWritesSurvive: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
const fn _1877(a: ProgressRequirements) { is::<LogsConverge>(LogsConverge::new(a)) }
fn _1885() { is::<&'static [MessageSpec]>(quorate_protocols::primary_backup::Message::WORDS) }
fn _1895() { is::<&'static [RoleSpec]>(quorate_protocols::primary_backup::Office::WORDS) }
fn _1903() { is::<&'static [TimerSpec]>(quorate_protocols::primary_backup::Timer::WORDS) }
fn _1906() { is::<&'static [RuleSpec]>(quorate_protocols::primary_backup::Why::WORDS) }
fn _1917(a: quorate_protocols::raft::Config) { is::<&Rule>(&a.rule); is::<&NodeSet>(&a.servers); is::<&u8>(&a.changes); is::<&quorate_protocols::raft::Set>(&a.set); is::<&LeaderReadMode>(&a.reads); is::<&Span>(&a.lease); is::<&MachineSetup>(&a.machine); is::<&quorate_protocols::raft::Flaws>(&a.flaws) }
fn _1920(a: &mut quorate_protocols::raft::Config, b: &[Rule]) { quorate_protocols::raft::Config::plan_config_changes(a, b) }
fn _1921(a: &quorate_protocols::raft::Config, b: ActiveConfiguration) { is::<&Rule>(quorate_protocols::raft::Config::in_force(a, b)) }
fn _1922(a: &quorate_protocols::raft::Config, b: u8, c: u8) { is::<bool>(quorate_protocols::raft::Config::is_single_step_change(a, b, c)) }
fn _1923(a: &quorate_protocols::raft::Config) { is::<bool>(quorate_protocols::raft::Config::has_sticky_leader(a)) }
fn _1924(a: &quorate_protocols::raft::Config) { is::<bool>(quorate_protocols::raft::Config::uses_leases(a)) }
fn _1925(a: &quorate_protocols::raft::Config) { is::<SpanRange>(quorate_protocols::raft::Config::min_election_timeout(a)) }
fn _1926(a: &quorate_protocols::raft::Config) { is::<bool>(quorate_protocols::raft::Config::tracks_leader_contact(a)) }
fn _1935() where ConfigHistory: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1936(a: LoggedConfig) { _ = LoggedConfig { index: any::<Index>(), in_force: any::<ActiveConfiguration>(), request: any::<RequestId>() } }
fn _1937() where LoggedConfig: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1953() { is::<&'static [MessageSpec]>(quorate_protocols::raft::Message::WORDS) }
fn _1967(a: &Raft, b: &quorate_protocols::raft::Config) { Raft::assert_invariants(a, b) }
fn _1970() where HeartbeatRounds: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1971(a: LeaderReadMode) { match a { LeaderReadMode::Log => {} LeaderReadMode::ReadIndex => {} LeaderReadMode::Lease => {} LeaderReadMode::Local => {} } }
fn _1972() where LeaderReadMode: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1974(a: quorate_protocols::raft::Snapshot) { _ = quorate_protocols::raft::Snapshot { base: any::<LogBase>(), members: any::<LoggedConfig>(), machine: any::<Machine>() } }
fn _1988() { is::<&'static [RoleSpec]>(quorate_protocols::raft::Office::WORDS) }
fn _1994(a: quorate_protocols::raft::Set) { _ = quorate_protocols::raft::Set { election: any::<SpanRange>(), heartbeat: any::<Span>(), prevote: any::<bool>(), checkquorum: any::<bool>(), batch: any::<u32>(), reads: any::<ReadsBy>(), drift: any::<u32>(), snapshot_every: any::<u32>(), change: any::<ChangesBy>(), back_up: any::<_>(), machine: any::<MachineChoice>() } }
fn _2000() { is::<&'static [TimerSpec]>(quorate_protocols::raft::Timer::WORDS) }
fn _2005() { is::<&'static [RuleSpec]>(quorate_protocols::raft::Why::WORDS) }
fn _2006() where PerGroupProperty: Clone + std::hash::Hash + Property {}
fn _2007(a: impl Property + 'static) { is::<PerGroupProperty>(PerGroupProperty::new(a)) }
fn _2015() { is::<&'static [MessageSpec]>(quorate_protocols::replicated_commit::Message::WORDS) }
fn _2027() { is::<&'static [RoleSpec]>(Leading::WORDS) }
fn _2035() { is::<&'static [TimerSpec]>(quorate_protocols::replicated_commit::Timer::WORDS) }
fn _2038() { is::<&'static [RuleSpec]>(quorate_protocols::replicated_commit::Why::WORDS) }
fn _2041() { is::<PropertySpec>(quorate_protocols::versions::properties::ACKNOWLEDGED_KEPT) }
fn _2042() where NoAcknowledgedWriteLost: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _2043() { is::<NoAcknowledgedWriteLost>(NoAcknowledgedWriteLost::new()) }
fn _2044() { is::<PropertySpec>(quorate_protocols::versions::properties::AGREE_AGAIN) }
fn _2047() where ReplicasReconverge: Send + Sync + Clone + std::fmt::Debug + Sometimes {}
const fn _2048(a: Ring) { is::<ReplicasReconverge>(ReplicasReconverge::new(a)) }
fn _2049() { is::<CoveragePoint>(quorate_protocols::versions::properties::FALLBACK_STORES_HINT) }
fn _2050() { is::<CoveragePoint>(quorate_protocols::versions::properties::WRITE_OVERRULED) }
fn _2051() { is::<CoveragePoint>(quorate_protocols::versions::properties::WRITES_CONFLICT) }
fn _2052() { is::<PropertySpec>(quorate_protocols::versions::properties::VECTORS_GROW) }
fn _2065() { is::<&'static [MessageSpec]>(quorate_protocols::versions::Message::WORDS) }
fn _2085() { is::<&'static [RoleSpec]>(quorate_protocols::versions::Role::WORDS) }
fn _2093() { is::<&'static [TimerSpec]>(quorate_protocols::versions::Timer::WORDS) }
fn _2097() { is::<&'static [RuleSpec]>(quorate_protocols::versions::Why::WORDS) }
fn _2105() where VotersLearnOutcome: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _2106(a: ProgressRequirements) { is::<VotersLearnOutcome>(VotersLearnOutcome::new(a)) }
fn _2107() where DecisionsHaveEnoughVotes: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
const fn _2108(a: Phase) { is::<DecisionsHaveEnoughVotes>(DecisionsHaveEnoughVotes::new(a)) }
fn _2109() { is::<CoveragePoint>(quorate_protocols::vote::properties::CARRIED) }
fn _2110() { is::<CoveragePoint>(quorate_protocols::vote::properties::REJECTED) }
fn _2113(a: &Motions, b: Ballot) { is::<Option<&MotionRecord>>(Motions::get(a, b)) }
fn _2114(a: &Motions, b: Command) { is::<Option<&MotionRecord>>(Motions::latest_for_command(a, b)) }
fn _2125() { is::<&'static [RoleSpec]>(quorate_protocols::vote::Role::WORDS) }
fn _2133() { is::<&'static [TimerSpec]>(quorate_protocols::vote::Timer::WORDS) }
fn _2136() { is::<&'static [RuleSpec]>(quorate_protocols::vote::Why::WORDS) }
fn _2139() { is::<&'static [MessageSpec]>(quorate_protocols::vote::Message::WORDS) }
fn _2148(a: MotionRecord) { _ = MotionRecord { command: any::<Command>(), vote: any::<Option<bool>>(), carried: any::<Option<bool>>() } }
fn _2149() where MotionRecord: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _2156() { is::<PropertySpec>(quorate_protocols::zab::properties::GLOBAL_PRIMARY_ORDER) }
fn _2159() { is::<PropertySpec>(quorate_protocols::zab::properties::INTEGRITY) }
fn _2162() { is::<PropertySpec>(quorate_protocols::zab::properties::LOCAL_PRIMARY_ORDER) }
fn _2165() { is::<PropertySpec>(quorate_protocols::zab::properties::LEADERSHIP) }
fn _2166() { is::<PropertySpec>(quorate_protocols::zab::properties::PREFIX_CONSISTENCY) }
fn _2167() { is::<PropertySpec>(quorate_protocols::zab::properties::PRIMARY_INTEGRITY) }
fn _2170() { is::<PropertySpec>(quorate_protocols::zab::properties::TOTAL_ORDER) }
fn _2177(a: &quorate_protocols::zab::Config, b: NodeId) { is::<bool>(quorate_protocols::zab::Config::is_observer(a, b)) }
fn _2181(a: &quorate_protocols::zab::Durable) { is::<HistoryPosition>(quorate_protocols::zab::Durable::summary(a)) }
fn _2183(a: &quorate_protocols::zab::Durable, b: Term) { is::<Option<Index>>(quorate_protocols::zab::Durable::index_before_epoch(a, b)) }
fn _2185(a: &quorate_protocols::zab::Durable, b: Term) { is::<Index>(quorate_protocols::zab::Durable::last_index_up_to_epoch(a, b)) }
fn _2187(a: HistoryPosition) { _ = HistoryPosition { epoch: any::<Term>(), last: any::<Zxid>() } }
fn _2188() where HistoryPosition: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _2189(a: quorate_protocols::zab::Snapshot) { _ = quorate_protocols::zab::Snapshot { base: any::<LogBase>(), counter: any::<u32>(), machine: any::<std::sync::Arc<Machine>>() } }
fn _2202(a: Body) { match a { Body::NewEpoch => {} Body::Sync { 0: a } => { is::<std::sync::Arc<quorate_protocols::zab::Sync>>(a) } Body::NewLeader => {} Body::UpToDate { commit: a } => { is::<Zxid>(a) } Body::Propose { counter: a, command: b } => { is::<u32>(a); is::<Command>(b) } Body::Commit { counter: a } => { is::<u32>(a) } Body::Inform { counter: a, command: b } => { is::<u32>(a); is::<Command>(b) } Body::Ping => {} Body::AckEpoch { summary: a, counts: b } => { is::<HistoryPosition>(a); is::<bool>(b) } Body::AckNewLeader => {} Body::Ack { counter: a } => { is::<u32>(a) } Body::Request { 0: a } => { is::<Command>(a) } Body::Pong => {} } }
fn _2204(a: ElectionState) { match a { ElectionState::Looking => {} ElectionState::Following => {} ElectionState::Leading => {} ElectionState::Established => {} } }
fn _2205() where ElectionState: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _2210() { is::<&'static [MessageSpec]>(quorate_protocols::zab::Message::WORDS) }
fn _2211(a: Notification) { _ = Notification { round: any::<u32>(), vote: any::<quorate_protocols::zab::Vote>(), stance: any::<ElectionState>() } }
fn _2220(a: &Zab, b: &quorate_protocols::zab::Config) { Zab::assert_invariants(a, b) }
fn _2230() { is::<&'static [RoleSpec]>(quorate_protocols::zab::Office::WORDS) }
fn _2237(a: quorate_protocols::zab::Set) { _ = quorate_protocols::zab::Set { timeout: any::<SpanRange>(), tick: any::<Span>(), notify: any::<Span>(), settle: any::<Span>(), reads: any::<Reads>(), machine: any::<MachineChoice>(), snapshot: any::<u32>() } }
fn _2243() { is::<&'static [TimerSpec]>(quorate_protocols::zab::Timer::WORDS) }
fn _2246() { is::<&'static [RuleSpec]>(quorate_protocols::zab::Why::WORDS) }
fn _2253(a: &str, b: &str) { is::<Result<Job, ApiError>>(quorate::ask::find(a, b)) }
fn _2254(a: &str, b: &str) { is::<Result<serde_json::Value, ApiError>>(quorate::ask::check(a, b)) }
fn _2257(a: &mut Job, b: std::time::Duration) { is::<Result<bool, ApiError>>(Job::advance(a, b)) }
fn _2260(a: &str, b: &str) { is::<Result<String, ApiError>>(quorate::ask::link(a, b)) }
fn _2261(a: &str, b: &str) { is::<Result<String, ApiError>>(quorate::ask::render(a, b)) }
fn _2262(a: &str, b: &str) { is::<Result<Job, ApiError>>(quorate::ask::sweep(a, b)) }
fn _2263(a: ApiError) { _ = ApiError { path: any::<String>(), sentence: any::<String>() } }
fn _2264() where ApiError: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + From<InputError> + From<SpecError> + From<QuorumAnalysisError> {}
fn _2265(a: &str) { is::<Result<Scenario, ApiError>>(quorate::ask::scenario(a)) }
fn _2266(a: Run) { _ = Run { cluster: any::<Box<dyn SimulatedRun>>(), cut_short: any::<bool>() } }
fn _2270(a: &Scenario, b: &str) { is::<Result<(Run, Lang), ApiError>>(quorate::ask::run(a, b)) }
fn _2272(a: &str) { is::<Result<serde_json::Value, ApiError>>(quorate::ask::quorum(a)) }
fn _2273(a: &str, b: &str) { is::<Result<serde_json::Value, ApiError>>(quorate::ask::survive(a, b)) }
fn _2274(a: &Scenario, b: &str) { is::<Result<serde_json::Value, ApiError>>(quorate::ask::compare(a, b)) }
fn _2275(a: &str, b: &RunMetrics) { is::<serde_json::Value>(quorate::ask::figures(a, b)) }
fn _2278(a: Grades) { is::<&Scenario>(&a.lesson); is::<&LessonSource>(&a.source); is::<&Vec<Person>>(&a.people); is::<&Vec<GradingProblem>>(&a.problems); is::<&Vec<GradingProblem>>(&a.warnings) }
fn _2282(a: GradingProblem) { is::<&usize>(&a.line); is::<&String>(&a.name); is::<&usize>(&a.person); is::<&LocalizedText>(&a.why) }
fn _2283() where GradingProblem: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2284(a: LessonSource) { match a { LessonSource::Given => {} LessonSource::Edition => {} LessonSource::Links => {} _ => {} } }
fn _2285() where LessonSource: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2286(a: Person) { is::<&String>(&a.name); is::<&String>(&a.id); is::<&String>(&a.signed); is::<&bool>(&a.is_graded); is::<&Vec<Option<Attempt>>>(&a.attempts); is::<&Vec<Option<usize>>>(&a.answers); is::<&Option<usize>>(&a.group); is::<&Vec<LocalizedText>>(&a.failed_checks) }
fn _2288(a: &Person) { is::<_>(Person::goals_reached(a)) }
fn _2290(a: Scenario, b: &str, c: &str) { is::<Result<Grading, LocalizedText>>(Grading::new(a, b, c)) }
fn _2291(a: Grading) { is::<Grading>(Grading::with_lesson_inference(a)) }
fn _2297() where StudentWork: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize {}
fn _2298(a: &Scenario) { is::<StudentWork>(StudentWork::new(a)) }
fn _2299(a: &Scenario) { is::<String>(StudentWork::key(a)) }
fn _2300(a: &mut StudentWork, b: usize, c: Option<usize>) { StudentWork::answer(a, b, c) }
fn _2301(a: &mut StudentWork, b: &Scenario, c: usize, d: &Scenario, e: bool) { StudentWork::attempt(a, b, c, d, e) }
fn _2302(a: &mut StudentWork, b: &StudentWork) { StudentWork::merge(a, b) }
fn _2303(a: &StudentWork, b: usize) { is::<bool>(StudentWork::is_done(a, b)) }
fn _2304(a: &StudentWork, b: usize) { is::<bool>(StudentWork::is_skipped(a, b)) }
fn _2305(a: &StudentWork, b: &Scenario) { is::<f64>(StudentWork::score(a, b)) }
fn _2306(a: &StudentWork, b: &Scenario) { is::<String>(StudentWork::link(a, b)) }
fn _2307(a: &str, b: &Scenario) { is::<Option<StudentWork>>(StudentWork::from_link(a, b)) }
fn _2308(a: &StudentWork) { is::<String>(StudentWork::packed(a)) }
fn _2309(a: &StudentWork, b: usize) { is::<String>(StudentWork::packed_within(a, b)) }
fn _2310(a: &str) { is::<Option<StudentWork>>(StudentWork::unpacked(a)) }
fn _2313() { is::<u8>(quorate::cli::EXIT_BAD_INPUT) }
fn _2317(a: RunMetrics) { _ = RunMetrics { asked: any::<u32>(), answered: any::<u32>(), refused: any::<u32>(), open: any::<u32>(), stale: any::<u32>(), lost: any::<Option<u32>>(), messages: any::<u32>(), dropped: any::<u32>(), with_clients: any::<u32>(), bytes: any::<u64>(), in_a_row: any::<Option<u32>>(), median_us: any::<Option<u64>>(), p95_us: any::<Option<u64>>(), unavailable_us: any::<u64>(), violations: any::<Vec<String>>(), cut_short: any::<bool>() } }
fn _2318() where RunMetrics: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + serde::Serialize {}
fn _2319(a: &dyn SimulatedRun) { is::<RunMetrics>(RunMetrics::of(a)) }
fn _2321(a: &Spec, b: u8) { is::<u64>(quorate::compare::approx_message_bytes(a, b)) }
fn _2322(a: OutcomeCounts) { _ = OutcomeCounts { answered: any::<u32>(), refused: any::<u32>(), stale: any::<u32>(), lost: any::<u32>() } }
fn _2323() where OutcomeCounts: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2324(a: RequestOutcome) { match a { RequestOutcome::Answered => {} RequestOutcome::Refused => {} RequestOutcome::Stale => {} RequestOutcome::Lost => {} } }
fn _2325() where RequestOutcome: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _2326(a: RequestOutcomes) { is::<&bool>(&a.knows_lost) }
fn _2327() where RequestOutcomes: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _2328(a: &dyn SimulatedRun) { is::<RequestOutcomes>(RequestOutcomes::of(a)) }
fn _2329(a: &RequestOutcomes, b: Time) { is::<OutcomeCounts>(RequestOutcomes::until(a, b)) }
fn _2330(a: &RequestOutcomes, b: Span, c: Time) { is::<Vec<OutcomeCounts>>(RequestOutcomes::buckets(a, b, c)) }
fn _2331(a: &dyn SimulatedRun) { is::<Vec<Value>>(quorate::compare::lost_values(a)) }
fn _2332(a: ComparedProtocol) { _ = ComparedProtocol { entry: any::<&'static quorate_protocols::catalogue::Entry>(), scenario: any::<Scenario>(), figures: any::<Option<RunMetrics>>() } }
fn _2333() where ComparedProtocol: Send + Sync {}
fn _2336(a: &Comparison) { is::<&[ComparedProtocol]>(Comparison::rows(a)) }
fn _2337(a: &Comparison) { is::<f64>(Comparison::progress(a)) }
fn _2344(a: TestCheck) { is::<&LocalizedText>(&a.name); is::<&Option<bool>>(&a.passed) }
fn _2345() where TestCheck: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2346(a: TestFailure) { is::<&LocalizedText>(&a.sentence); is::<&String>(&a.document); is::<&Option<String>>(&a.property); is::<&u64>(&a.at_us); is::<&bool>(&a.is_undecided); is::<&Option<u32>>(&a.line) }
fn _2347() where TestFailure: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2348(a: TestReport) { is::<&Vec<TestCheck>>(&a.checks); is::<&u32>(&a.tried); is::<&u32>(&a.total); is::<&bool>(&a.is_shrinking); is::<&Option<TestFailure>>(&a.failure) }
fn _2353(a: &str, b: Lang) { is::<Result<Scenario, InputError>>(quorate::course::scenario_of(a, b)) }
fn _2355() { is::<f64>(quorate::draw::AXIS_HEIGHT_PX) }
fn _2356(a: &Lanes, b: NodeId, c: &str, d: u8) { is::<Vec<quorate::draw::Shape>>(quorate::draw::custom_lane_label(a, b, c, d)) }
fn _2357(a: &TimelineFaultBar, b: &FaultBarRect) { is::<quorate::draw::Shape>(quorate::draw::fault_box(a, b)) }
fn _2358(a: &FaultBarRect, b: f64, c: impl Iterator<Item = &'static str>) { is::<quorate::draw::Shape>(quorate::draw::fault_box_label(a, b, c)) }
fn _2360(a: &Lanes, b: NodeId, c: u8) { is::<Vec<quorate::draw::Shape>>(quorate::draw::lane_label(a, b, c)) }
fn _2362(a: f64) { is::<String>(quorate::draw::stop_sign_path(a)) }
fn _2364(a: f64) { is::<String>(quorate::draw::violation_flag_path(a)) }
fn _2365(a: &Lanes, b: f64, c: bool) { is::<quorate::draw::Shape>(quorate::draw::violation_line(a, b, c)) }
fn _2366(a: LaneRenderer<'static>) { _ = LaneRenderer { lanes: any::<&Lanes>(), band: any::<std::ops::Range<f64>>(), history: any::<&LaneHistory>(), trace: any::<&Trace>(), spec: any::<&Spec>(), lang: any::<Lang>() } }
fn _2367() where LaneRenderer<'static>: Send + Sync {}
fn _2368(a: &LaneRenderer<'_>, b: &mut impl Pen, c: &mut Vec<Arrow>) { <LaneRenderer<'_>>::draw(a, b, c) }
fn _2369(a: &Lanes, b: &DecisionMarker) { is::<(f64, f64)>(quorate::draw::decision_marker_position(a, b)) }
fn _2370() where Colour: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + From<MessageColour> {}
fn _2381(a: MessageLabel) { _ = MessageLabel { code: any::<u8>(), text: any::<&'static str>(), ink: any::<MessageColour>(), scale: any::<f64>() } }
fn _2382() where MessageLabel: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2383(a: &MessageLabel, b: &mut impl Pen) { is::<(f64, f64)>(MessageLabel::size(a, b)) }
fn _2384(a: &MessageLabel, b: &mut impl Pen, c: (f64, f64)) { is::<(f64, f64)>(MessageLabel::draw(a, b, c)) }
fn _2392<This: Pen>(a: &mut This, b: StrokeStyle) { <This as Pen>::stroke(a, b) }
fn _2394<This: Pen>(a: &mut This, b: &str, c: (f64, f64), d: TextStyle) { <This as Pen>::write(a, b, c, d) }
fn _2396<This: Pen>(a: &mut This, b: &MessageLabel) where This: Sized { is::<(f64, f64)>(<This as Pen>::label_size(a, b)) }
fn _2397<This: Pen>(a: &mut This, b: &MessageLabel, c: (f64, f64)) where This: Sized { is::<(f64, f64)>(<This as Pen>::label(a, b, c)) }
fn _2398() { struct This; impl Pen for This { fn begin(self: &mut This) { any() } fn move_to(self: &mut This, _: (f64, f64)) { any() } fn line_to(self: &mut This, _: (f64, f64)) { any() } fn bend_to(self: &mut This, _: (f64, f64), _: (f64, f64)) { any() } fn arc(self: &mut This, _: (f64, f64), _: f64, _: f64) { any() } fn tile(self: &mut This, _: (f64, f64), _: (f64, f64), _: f64) { any() } fn fill(self: &mut This, _: Colour, _: f64) { any() } fn stroke(self: &mut This, _: StrokeStyle) { any() } fn width(self: &mut This, _: &str, _: f64) -> f64 { any() } fn write(self: &mut This, _: &str, _: (f64, f64), _: TextStyle) { any() } fn fade(self: &mut This, _: f64) { any() } } }
fn _2399(a: StrokeStyle) { _ = StrokeStyle { 0: any::<Colour>(), 1: any::<f64>(), 2: any::<f64>(), 3: any::<bool>() } }
fn _2400() where StrokeStyle: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2401(a: TextStyle) { _ = TextStyle { size: any::<f64>(), colour: any::<Colour>(), centred: any::<bool>(), rimmed: any::<bool>() } }
fn _2402() where TextStyle: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2403(a: Picture) { _ = Picture { show: any::<PictureContent>(), theme: any::<Theme>(), lang: any::<Lang>(), width: any::<f64>(), has_ground: any::<bool>() } }
fn _2405(a: &Picture, b: &PictureSubject<'_>) { is::<String>(Picture::draw(a, b)) }
fn _2406(a: &Picture, b: &PictureSubject<'_>, c: LaneHistory) { is::<String>(Picture::draw_with(a, b, c)) }
fn _2407(a: &Picture, b: &PictureSubject<'_>, c: LaneHistory, d: View) { is::<String>(Picture::draw_as(a, b, c, d)) }
fn _2408(a: &Picture, b: &Scenario, c: &mut dyn SimulatedRun, d: Time, e: Time) { is::<String>(Picture::film(a, b, c, d, e)) }
fn _2409(a: PictureContent) { match a { PictureContent::Watch => {} PictureContent::Stage => {} PictureContent::Lanes => {} PictureContent::Both => {} } }
fn _2410() where PictureContent: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2411(a: PictureSubject<'static>) { _ = PictureSubject { scenario: any::<&Scenario>(), run: any::<&dyn SimulatedRun>(), frame: any::<&Frame>(), stop: any::<Option<NarrationStep>>(), won: any::<Option<TallyRing>>() } }
fn _2424() where ClusterDiagram: Send + Sync + Default {}
fn _2425(a: &mut ClusterDiagram, b: &DiagramInput<'_>) { is::<bool>(ClusterDiagram::set(a, b)) }
const fn _2426(a: &ClusterDiagram) { is::<&Drawing>(ClusterDiagram::drawing(a)) }
fn _2427(a: &ClusterDiagram, b: &mut impl Pen, c: &DiagramInput<'_>, d: bool) { ClusterDiagram::paint(a, b, c, d) }
fn _2428(a: &ClusterDiagram, b: &DiagramInput<'_>) { is::<quorate::draw::Shape>(ClusterDiagram::still_image(a, b)) }
fn _2429(a: &ClusterDiagram, b: &DiagramInput<'_>, c: bool, d: (f64, f64)) { is::<Option<TapTarget>>(ClusterDiagram::hit_test(a, b, c, d)) }
fn _2430(a: &ClusterDiagram, b: &DiagramInput<'_>, c: TapTarget) { is::<Option<[f64; 4]>>(ClusterDiagram::area(a, b, c)) }
fn _2431(a: &ClusterDiagram, b: (f64, f64)) { is::<Option<TapTarget>>(ClusterDiagram::node_or_site_at(a, b)) }
fn _2432(a: &ClusterDiagram, b: NodeId) { is::<(f64, f64)>(ClusterDiagram::centre(a, b)) }
fn _2433(a: &ClusterDiagram, b: (f64, f64), c: (f64, f64)) { is::<NodeSet>(ClusterDiagram::nodes_left_of(a, b, c)) }
fn _2434(a: &ClusterDiagram) { is::<Vec<NodeSet>>(ClusterDiagram::sides(a)) }
fn _2435(a: DiagramInput<'static>) { is::<&&Layout>(&a.layout); is::<&&dyn SimulatedRun>(&a.run); is::<&&Frame>(&a.frame); is::<&Lang>(&a.lang); is::<&(f64, f64)>(&a.size); is::<&f64>(&a.zoom); is::<&View>(&a.view); is::<&bool>(&a.is_told); is::<&NodeSet>(&a.shown); is::<&Option<usize>>(&a.violation); is::<&Option<MessageName>>(&a.message); is::<&NodeSet>(&a.down); is::<&bool>(&a.has_steppers); is::<&bool>(&a.has_votes_beside); is::<&bool>(&a.has_logs_beside); is::<&Clocks>(&a.clocks); is::<&Option<SequenceStepId>>(&a.step) }
fn _2436() where DiagramInput<'static>: Clone + Copy {}
fn _2437(a: &Layout, b: &dyn SimulatedRun, c: &Frame, d: Lang, e: (f64, f64)) { is::<DiagramInput<'_>>(<DiagramInput<'_>>::new(a, b, c, d, e)) }
fn _2438(a: DiagramMention) { is::<&std::ops::Range<usize>>(&a.range); is::<&String>(&a.key); is::<&u8>(&a.hue) }
fn _2439() where DiagramMention: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2440(a: Drawing) { is::<&f64>(&a.zoom); is::<&Vec<quorate::draw::Shape>>(&a.under); is::<&Vec<InteractiveItem>>(&a.things); is::<&Vec<quorate::draw::Shape>>(&a.over); is::<&Vec<String>>(&a.spoken) }
fn _2442(a: InteractiveItem) { is::<&TapTarget>(&a.target); is::<&String>(&a.name); is::<&quorate::draw::Shape>(&a.shape) }
fn _2443() where InteractiveItem: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2444(a: TapTarget) { match a { TapTarget::Node { 0: a } => { is::<NodeId>(a) } TapTarget::Client { 0: a } => { is::<ClientId>(a) } TapTarget::Link { 0: a, 1: b } => { is::<NodeId>(a); is::<NodeId>(b) } TapTarget::Wall => {} TapTarget::Message { 0: a } => { is::<MessageName>(a) } TapTarget::Votes { 0: a, 1: b } => { is::<NodeId>(a); is::<bool>(b) } TapTarget::Step { 0: a } => { is::<SequenceStepId>(a) } TapTarget::Site { 0: a } => { is::<usize>(a) } TapTarget::Trunk { 0: a, 1: b } => { is::<usize>(a); is::<usize>(b) } _ => {} } }
fn _2445() where TapTarget: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2446(a: &str, b: &DiagramInput<'_>) { is::<Vec<DiagramMention>>(quorate::draw::find_mentions(a, b)) }
fn _2464(a: BadHistory) { _ = BadHistory { line: any::<Option<u32>>(), why: any::<LocalizedText>() } }
fn _2468(a: AlternativeInitialValue) { is::<&&'static str>(&a.initial); is::<&Option<u32>>(&a.stuck) }
fn _2469() where AlternativeInitialValue: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2470(a: Findings) { is::<&LinearizabilityReport>(&a.checked); is::<&Vec<LinearizabilityViolation>>(&a.failures); is::<&Option<AlternativeInitialValue>>(&a.other_start) }
fn _2487() where quorate::history::History: Send + Sync + Clone + std::fmt::Debug + HistoryNames {}
fn _2490(a: &quorate::history::History, b: LinearizabilityReport, c: &LinearizabilityCheck, d: Budget) { is::<Findings>(quorate::history::History::findings(a, b, c, d)) }
fn _2492(a: &quorate::history::History, b: &Findings, c: &dyn HistoryNames, d: Lang) { is::<Option<String>>(quorate::history::History::explanation(a, b, c, d)) }
fn _2493(a: &quorate::history::History, b: &Findings, c: Lang) { is::<Option<String>>(quorate::history::History::describe_assumptions(a, b, c)) }
fn _2494(a: &quorate::history::History, b: &LinearizabilityViolation) { is::<Option<u32>>(quorate::history::History::writer(a, b)) }
fn _2495(a: &quorate::history::History, b: Budget) { is::<LinearizabilityReport>(quorate::history::History::check(a, b)) }
fn _2498(a: &quorate::history::History, b: Budget) { is::<LinearizabilityCheck>(quorate::history::History::start_check(a, b)) }
fn _2499(a: &quorate::history::History, b: &LinearizabilityReport, c: Lang) { is::<Option<String>>(quorate::history::History::sentence(a, b, c)) }
fn _2502(a: Claim) { _ = Claim { what: any::<EventPattern>(), from: any::<Time>(), by: any::<Option<Time>>(), at_least: any::<u32>(), at_most: any::<Option<u32>>() } }
const fn _2505(a: EventPattern) { is::<Claim>(Claim::once(a)) }
fn _2506(a: &str, b: &Scenario) { is::<Result<Claim, InputError>>(Claim::from_json(a, b)) }
fn _2509(a: Claim, b: ClaimBound) { is::<Claim>(Claim::with_bound(a, b)) }
fn _2511(a: &Claim, b: &OccurrenceIndex, c: &dyn SimulatedRun) { is::<Option<u32>>(Claim::exceeded(a, b, c)) }
fn _2512(a: &Claim, b: &dyn SimulatedRun, c: u32) { is::<Option<(Time, u32)>>(Claim::true_from(a, b, c)) }
fn _2513(a: &Claim, b: &OccurrenceIndex, c: &dyn SimulatedRun) { is::<Option<Time>>(Claim::next_true(a, b, c)) }
fn _2514(a: &Claim, b: &dyn SimulatedRun) { is::<ClaimResult>(Claim::check(a, b)) }
fn _2515(a: &Claim, b: &OccurrenceIndex, c: &dyn SimulatedRun) { is::<ClaimResult>(Claim::check_by(a, b, c)) }
fn _2516(a: &Claim, b: &OccurrenceIndex, c: &dyn SimulatedRun) { is::<bool>(Claim::is_true(a, b, c)) }
fn _2517(a: &Claim, b: &OccurrenceIndex, c: &dyn SimulatedRun) { is::<Option<LocalizedText>>(Claim::explain_failure(a, b, c)) }
fn _2518(a: &Claim, b: &Spec) { is::<LocalizedText>(Claim::text(a, b)) }
fn _2519(a: &Claim, b: &Spec, c: &[Site]) { is::<LocalizedText>(Claim::text_at(a, b, c)) }
fn _2520(a: ClaimBound) { match a { ClaimBound::Least { 0: a } => { is::<u32>(a) } ClaimBound::Most { 0: a } => { is::<Option<u32>>(a) } ClaimBound::From { 0: a } => { is::<Time>(a) } ClaimBound::By { 0: a } => { is::<Option<Time>>(a) } } }
fn _2521() where ClaimBound: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2522(a: DecisionScope) { match a { DecisionScope::Anywhere => {} DecisionScope::Everywhere => {} DecisionScope::Node { 0: a } => { is::<NodeId>(a) } } }
fn _2523() where DecisionScope: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2524(a: EventPattern) { match a { EventPattern::Violated { 0: a } => { is::<Option<&'static PropertySpec>>(a) } EventPattern::Stuck { 0: a } => { is::<Option<&'static PropertySpec>>(a) } EventPattern::Reached { 0: a } => { is::<&'static PropertySpec>(a) } EventPattern::Role { role: a, node: b } => { is::<u8>(a); is::<Option<NodeId>>(b) } EventPattern::Rule { rule: a, node: b } => { is::<u8>(a); is::<Option<NodeId>>(b) } EventPattern::Decided { at: a, value: b } => { is::<DecisionScope>(a); is::<Option<Value>>(b) } EventPattern::Fault { which: a, node: b } => { is::<FaultSelector>(a); is::<Option<NodeId>>(b) } EventPattern::Hand { 0: a } => { is::<Option<&'static str>>(a) } EventPattern::Answered { client: a, node: b } => { is::<Option<ClientId>>(a); is::<Option<NodeId>>(b) } } }
fn _2525() where EventPattern: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2526(a: EventPattern, b: usize) { is::<Vec<EventPattern>>(EventPattern::location_variants(a, b)) }
const fn _2527(a: EventPattern) { is::<Option<NodeId>>(EventPattern::node(a)) }
fn _2528(a: FaultSelector) { match a { FaultSelector::Nth { 0: a } => { is::<u32>(a) } FaultSelector::Kind { 0: a } => { is::<&'static str>(a) } FaultSelector::Any => {} } }
fn _2529() where FaultSelector: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2530() where OccurrenceIndex: Send + Sync + std::fmt::Debug {}
fn _2531(a: &[Claim], b: &dyn SimulatedRun) { is::<OccurrenceIndex>(OccurrenceIndex::new(a, b)) }
fn _2532(a: &[Claim], b: &dyn SimulatedRun) { is::<OccurrenceIndex>(OccurrenceIndex::of(a, b)) }
fn _2533(a: &mut OccurrenceIndex, b: &dyn SimulatedRun) { is::<bool>(OccurrenceIndex::advance(a, b)) }
fn _2535() where ClaimResult: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2536(a: &Scenario) { is::<Vec<ClaimResult>>(quorate::scenario::replay(a)) }
fn _2537(a: StoryCheckResult) { _ = StoryCheckResult { beat: any::<Option<usize>>(), trouble: any::<Option<StoryProblem>>(), kept: any::<ClaimResult>() } }
fn _2538() where StoryCheckResult: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2539(a: &Scenario, b: &dyn SimulatedRun) { is::<StoryChecker>(StoryChecker::new(a, b)) }
fn _2540(a: &Scenario) { is::<Option<(StoryChecker, Box<dyn SimulatedRun>)>>(StoryChecker::run_and_start_check(a)) }
fn _2541(a: &mut StoryChecker, b: &Scenario, c: &dyn SimulatedRun) { is::<bool>(StoryChecker::advance(a, b, c)) }
fn _2542(a: &StoryChecker, b: &Scenario, c: &dyn SimulatedRun) { is::<Vec<StoryCheckResult>>(StoryChecker::results(a, b, c)) }
fn _2543(a: &StoryChecker, b: &Scenario, c: &dyn SimulatedRun) { is::<Option<LocalizedText>>(StoryChecker::first_error(a, b, c)) }
fn _2545() where StoryProblem: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2546(a: &Scenario, b: &dyn SimulatedRun) { is::<Vec<StoryCheckResult>>(quorate::scenario::check_story(a, b)) }
fn _2547(a: &Scenario, b: &Scenario) { is::<Vec<bool>>(quorate::scenario::grade_goals(a, b)) }
fn _2548(a: &dyn SimulatedRun) { is::<bool>(quorate::scenario::is_short(a)) }
fn _2550(a: FoundInput) { match a { FoundInput::Nothing => {} FoundInput::UnknownField => {} FoundInput::Value { 0: a } => { is::<LocalizedText>(a) } } }
fn _2551() where FoundInput: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2552(a: InputError) { _ = InputError { path: any::<String>(), expected: any::<LocalizedText>(), found: any::<FoundInput>() } }
fn _2553() where InputError: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error {}
fn _2554(a: &InputError, b: Lang) { is::<String>(InputError::sentence(a, b)) }
fn _2555() { is::<usize>(quorate::scenario::DEFAULT_NODE_COUNT) }
fn _2556() { is::<&[&str]>(quorate::scenario::EDITABLE_FIELDS) }
fn _2557(a: &str) { is::<Result<Scenario, InputError>>(quorate::scenario::from_json(a)) }
fn _2558() { quorate::scenario::register_readers() }
fn _2561(a: usize) { is::<InputError>(quorate::scenario::too_large(a)) }
fn _2563(a: &str) { is::<Result<Option<(Scenario, Option<Time>)>, InputError>>(quorate::scenario::from_address(a)) }
fn _2564(a: &str) { is::<Result<Option<(Scenario, Option<Time>)>, InputError>>(quorate::scenario::from_link(a)) }
fn _2565(a: &str, b: usize) { is::<String>(quorate::scenario::goal_link_params(a, b)) }
fn _2567(a: Option<Time>) { is::<String>(quorate::scenario::time_link_param(a)) }
fn _2569(a: quorate::scenario::Quorums) { match a { quorate::scenario::Quorums::System { 0: a } => { is::<WellKnownSystem>(a) } quorate::scenario::Quorums::Rules { 0: a } => { is::<Vec<(&'static str, Expr)>>(a) } } }
fn _2572(a: &Scenario, b: usize, c: &str) { is::<Result<Option<quorate::scenario::Quorums>, InputError>>(quorate::scenario::Quorums::with_rule(a, b, c)) }
fn _2578(a: StepPresentation) { is::<&View>(&a.view); is::<&bool>(&a.is_poster); is::<&LocalizedText>(&a.why) }
fn _2579() where StepPresentation: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2589() { is::<&[&str]>(&quorate::scenario::PUBLISHED_EXPERIMENTS) }
fn _2590() where QuorumNotation: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq {}
fn _2595(a: SweepSpec) { _ = SweepSpec { vary: any::<serde_json::Map<String, serde_json::Value>>(), cases: any::<Vec<serde_json::Map<String, serde_json::Value>>>(), draw: any::<serde_json::Map<String, serde_json::Value>>(), seeds: any::<u64>(), from: any::<Option<Claim>>(), to: any::<Option<Claim>>(), uncounted: any::<Vec<&'static str>>(), published: any::<Vec<Vec<(SweepStatistic, f64)>>>() } }
fn _2596() where SweepSpec: Send + Sync + Clone + std::fmt::Debug + PartialEq + Default {}
fn _2598(a: SweepStatistic) { match a { SweepStatistic::Shortest => {} SweepStatistic::Mean => {} SweepStatistic::Longest => {} SweepStatistic::Within { 0: a } => { is::<u32>(a) } SweepStatistic::By { 0: a } => { is::<u32>(a) } SweepStatistic::Read { 0: a } => { is::<u32>(a) } SweepStatistic::Write { 0: a } => { is::<u32>(a) } SweepStatistic::Fresh => {} SweepStatistic::Messages => {} SweepStatistic::Disk => {} } }
fn _2599() where SweepStatistic: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display {}
fn _2600(a: &str) { is::<Option<SweepStatistic>>(SweepStatistic::parse(a)) }
const fn _2601(a: SweepStatistic) { is::<bool>(SweepStatistic::is_share(a)) }
fn _2604(a: SecondProtocol) { _ = SecondProtocol { entry: any::<&'static quorate_protocols::catalogue::Entry>(), thresholds: any::<Vec<u32>>(), quorums: any::<Option<quorate::scenario::Quorums>>(), settings: any::<Settings>(), timers_by_hand: any::<bool>(), changes: any::<Vec<PlannedReconfiguration>>(), interventions: any::<Vec<ManualAction>>(), claims: any::<Vec<Claim>>(), fork: any::<Option<Fork>>() } }
fn _2605() where SecondProtocol: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2608(a: StoryPosition) { _ = StoryPosition { at: any::<Time>(), event: any::<u32>() } }
fn _2609() where StoryPosition: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2610(a: &[StoryStep], b: Time, c: &dyn SimulatedRun) { is::<Vec<Option<StoryPosition>>>(quorate::scenario::locate_story_steps(a, b, c)) }
fn _2611(a: Goal) { _ = Goal { claims: any::<Vec<Claim>>(), grade: any::<u8>(), hint: any::<LocalizedText>(), secret: any::<bool>(), solution: any::<Solution>() } }
fn _2613(a: &Goal, b: &dyn SimulatedRun) { is::<bool>(Goal::is_reached(a, b)) }
fn _2614(a: Question) { _ = Question { answers: any::<Vec<(LocalizedText, bool)>>(), then: any::<LocalizedText>() } }
fn _2617(a: &Question) { is::<&LocalizedText>(Question::right(a)) }
fn _2618(a: ReaderTask) { match a { ReaderTask::Listen => {} ReaderTask::Answer { 0: a } => { is::<Question>(a) } ReaderTask::Reach { 0: a } => { is::<Goal>(a) } } }
fn _2619() where ReaderTask: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2629() where StoryStep: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2630(a: &Scenario, b: &dyn SimulatedRun) { is::<StoryStep>(StoryStep::at(a, b)) }
fn _2631(a: &StoryStep) { is::<bool>(StoryStep::is_draft(a)) }
fn _2632(a: &str, b: &Scenario) { is::<Result<StoryStep, InputError>>(StoryStep::from_json(a, b)) }
fn _2633(a: &StoryStep, b: &Scenario) { is::<String>(StoryStep::to_json(a, b)) }
fn _2634(a: StoryTrigger) { _ = StoryTrigger { when: any::<Claim>(), before: any::<bool>() } }
fn _2635() where StoryTrigger: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2636(a: &StoryTrigger, b: &dyn SimulatedRun, c: StoryPosition) { is::<LocalizedText>(StoryTrigger::text(a, b, c)) }
fn _2637(a: GalleryTour) { match a { GalleryTour::Start => {} GalleryTour::Break => {} GalleryTour::Famous => {} } }
fn _2638() where GalleryTour: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2639() { is::<&[GalleryTour]>(&GalleryTour::ALL) }
fn _2640(a: GalleryTour) { is::<Vec<&'static Scenario>>(GalleryTour::scenarios(a)) }
fn _2641(a: LocalizedText) { _ = LocalizedText { en: any::<String>(), zh: any::<String>() } }
fn _2642() where LocalizedText: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + Default + serde::Serialize + LocalizedDisplay + From<Text> {}
fn _2643(a: impl FnMut(Lang) -> String) { is::<LocalizedText>(LocalizedText::each(a)) }
const fn _2644(a: &LocalizedText, b: Lang) { is::<&String>(LocalizedText::own(a, b)) }
const fn _2645(a: &mut LocalizedText, b: Lang) { is::<&mut String>(LocalizedText::own_mut(a, b)) }
fn _2646(a: impl Into<String>, b: impl Into<String>) { is::<LocalizedText>(LocalizedText::new(a, b)) }
fn _2647(a: &Text, b: &[(&str, &dyn LocalizedDisplay)]) { is::<LocalizedText>(LocalizedText::with(a, b)) }
fn _2648(a: Lang, b: impl Into<String>) { is::<LocalizedText>(LocalizedText::only(a, b)) }
fn _2649(a: &LocalizedText, b: Lang) { is::<&str>(LocalizedText::get(a, b)) }
fn _2652(a: Scenario) { is::<&String>(&a.id); is::<&LocalizedText>(&a.title); is::<&LocalizedText>(&a.text); is::<&&'static quorate_protocols::catalogue::Entry>(&a.entry); is::<&Vec<u8>>(&a.weights); is::<&Vec<String>>(&a.names); is::<&Vec<NodeId>>(&a.twins); is::<&Vec<Lie>>(&a.lies); is::<&Vec<Site>>(&a.sites); is::<&Vec<Latency>>(&a.latencies); is::<&NodeSet>(&a.arbiters); is::<&Vec<u16>>(&a.priorities); is::<&Option<NodeId>>(&a.leader); is::<&Vec<(NodeId, Time)>>(&a.stops); is::<&Vec<(NodeId, Time)>>(&a.fork_stops); is::<&Option<std::sync::Arc<serde_json::Value>>>(&a.cluster); is::<&Vec<u32>>(&a.thresholds); is::<&Option<quorate::scenario::Quorums>>(&a.quorums); is::<&QuorumNotation>(&a.as_written); is::<&Settings>(&a.settings); is::<&u64>(&a.seed); is::<&Span>(&a.duration); is::<&Time>(&a.start); is::<&Network>(&a.network); is::<&Delay>(&a.disk); is::<&Vec<Clock>>(&a.clocks); is::<&Vec<Vec<Term>>>(&a.logs); is::<&bool>(&a.timers_by_hand); is::<&Vec<ClientPlan>>(&a.clients); is::<&Vec<Planned>>(&a.faults); is::<&Vec<PlannedReconfiguration>>(&a.changes); is::<&Vec<ManualAction>>(&a.interventions); is::<&Vec<Claim>>(&a.claims); is::<&Option<Box<SecondProtocol>>>(&a.beside); is::<&Vec<StoryStep>>(&a.story); is::<&Vec<StepPresentation>>(&a.stagings); is::<&Option<Box<SweepSpec>>>(&a.sweep); is::<&String>(&a.next); is::<&Option<Handout>>(&a.handout); is::<&Option<std::sync::Arc<Recording>>>(&a.recording) }
fn _2655(a: &Scenario, b: NodeId, c: &str) { is::<Result<Scenario, InputError>>(Scenario::with_name(a, b, c)) }
fn _2657(a: &Scenario) { is::<Option<LocalizedText>>(Scenario::quorum_system_error(a)) }
fn _2661(a: &Scenario, b: NodeId) { is::<bool>(Scenario::is_byzantine(a, b)) }
fn _2663(a: &Scenario) { is::<HaltAndForkSets>(Scenario::halting_and_forking_nodes(a)) }
fn _2665(a: &Scenario, b: &HaltAndForkSets) { is::<Option<NodeSet>>(Scenario::forkers(a, b)) }
fn _2668(a: &Scenario) { is::<bool>(Scenario::has_numbered_messages(a)) }
fn _2669(a: &Scenario) { is::<Scenario>(Scenario::with_named_messages(a)) }
fn _2671(a: &Scenario, b: &Trace) { is::<MessageRecordSearch>(Scenario::start_message_search(a, b)) }
fn _2672(a: &Scenario, b: &Trace, c: &MessageRecordSearch) { is::<Vec<Option<Time>>>(Scenario::manual_action_times(a, b, c)) }
fn _2676(a: &Scenario, b: usize) { is::<std::ops::Range<usize>>(Scenario::fault_group_range(a, b)) }
fn _2679(a: &Scenario, b: usize) { is::<Option<&StepPresentation>>(Scenario::staging(a, b)) }
fn _2683(a: &str) { is::<Result<Scenario, InputError>>(Scenario::of_script(a)) }
fn _2684(a: &Scenario, b: &str) { is::<Result<Scenario, InputError>>(Scenario::with_script(a, b)) }
fn _2685(a: &Scenario, b: &'static quorate_protocols::catalogue::Entry) { is::<Scenario>(Scenario::with_protocol(a, b)) }
fn _2690(a: &Scenario) { is::<Scenario>(Scenario::without_second_run(a)) }
fn _2692(a: &Scenario) { is::<Scenario>(Scenario::without_annotations(a)) }
fn _2699(a: &Scenario, b: &OccurrenceIndex, c: &dyn SimulatedRun, d: Time) { is::<Vec<Claim>>(Scenario::open_claims(a, b, c, d)) }
fn _2702(a: &Scenario) { is::<Option<InputError>>(Scenario::invalid_solution(a)) }
fn _2707(a: &Scenario, b: &Goal, c: &Scenario) { is::<Option<&'static str>>(Scenario::first_forbidden_change(a, b, c)) }
fn _2717(a: &Scenario) { is::<Box<dyn SimulatedRun>>(Scenario::run(a)) }
fn _2718(a: &Scenario, b: &dyn SimulatedRun) { is::<Vec<PredictedMetric>>(Scenario::figures(a, b)) }
fn _2732() { is::<Span>(quorate::scenario::DURATION_MIN) }
fn _2735() { is::<Span>(quorate::scenario::FAULT_END_MAX) }
fn _2737() { is::<usize>(quorate::scenario::MANUAL_ACTIONS_MAX) }
fn _2745() { is::<usize>(quorate::scenario::PUBLISHED_CASES_MAX) }
fn _2746() { is::<usize>(quorate::scenario::STORY_STEPS_MAX) }
fn _2748() { is::<usize>(quorate::scenario::CAPTION_CHARS_MAX) }
fn _2751() { is::<usize>(quorate::scenario::STUDENT_NAME_MAX) }
fn _2752() { is::<u8>(quorate::scenario::DIFFICULTY_MAX) }
fn _2757() { is::<u32>(quorate::scenario::CLIENT_REQUESTS_MAX) }
fn _2760() { is::<Span>(quorate::scenario::REQUEST_INTERVAL_MIN) }
fn _2761() { is::<Span>(quorate::scenario::RETRY_TIMEOUT_MIN) }
fn _2763() { is::<usize>(quorate::scenario::MIXTURE_COMPONENTS_MAX) }
fn _2765() { is::<f64>(quorate::scenario::PARETO_ALPHA_MIN) }
fn _2766() { is::<f64>(quorate::scenario::PARETO_ALPHA_MAX) }
fn _2783(a: &dyn SimulatedRun) { is::<Option<(u32, &Violation)>>(quorate::script::defect(a)) }
fn _2784(a: &dyn SimulatedRun, b: usize) { is::<Option<u32>>(quorate::script::line_of(a, b)) }
fn _2789(a: PathReplayError) { match a { PathReplayError::Long => {} PathReplayError::Thrice => {} PathReplayError::Holds { property: a } => { is::<&'static str>(a) } } }
fn _2790() where PathReplayError: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2791(a: &PathReplayError, b: Lang) { is::<String>(PathReplayError::sentence(a, b)) }
fn _2793(a: &mut Explorer, b: u32, c: &Scenario) { is::<Option<Result<Scenario, PathReplayError>>>(quorate::search::scenario_reaching_state(a, b, c)) }
fn _2794(a: &mut Explorer, b: &Scenario) { is::<Option<Result<Scenario, PathReplayError>>>(quorate::search::shortest_counterexample(a, b)) }
fn _2798(a: &Coverage) { is::<_>(Coverage::unfired_rules(a)) }
fn _2799(a: FailingSchedule) { _ = FailingSchedule { schedule: any::<u64>(), scenario: any::<Scenario>(), violation: any::<Violation>() } }
fn _2800() where FailingSchedule: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2801(a: &FailingSchedule) { is::<FailingSchedule>(FailingSchedule::with_description(a)) }
fn _2802(a: &FailingSchedule, b: Lang) { is::<String>(FailingSchedule::sentence(a, b)) }
fn _2804(a: &mut Finder, b: u32) { is::<FinderStatus>(Finder::advance(a, b)) }
const fn _2810(a: &Finder) { is::<Option<&FailingSchedule>>(Finder::found(a)) }
fn _2811(a: FinderStatus) { match a { FinderStatus::Running => {} FinderStatus::Found => {} FinderStatus::Exhausted => {} } }
fn _2812() where FinderStatus: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2823(a: ShrinkResult) { _ = ShrinkResult { scenario: any::<Scenario>(), violation: any::<Violation>(), interesting: any::<u32>(), tries: any::<u32>() } }
fn _2824() where ShrinkResult: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2825(a: &FailingSchedule) { is::<Shrinker>(Shrinker::new(a)) }
fn _2828(a: &Shrinker) { is::<Option<ShrinkResult>>(Shrinker::shrunk(a)) }
fn _2829(a: &dyn SimulatedRun, b: u32) { is::<u32>(quorate::search::count_notable_events(a, b)) }
fn _2830(a: quorate::session::Action) { match a { quorate::session::Action::Toggle => {} quorate::session::Action::Play => {} quorate::session::Action::Pause => {} quorate::session::Action::Step { 0: a } => { is::<i32>(a) } quorate::session::Action::Jump { 0: a } => { is::<i32>(a) } quorate::session::Action::Seek { 0: a } => { is::<Time>(a) } quorate::session::Action::SeekPast { 0: a } => { is::<Time>(a) } quorate::session::Action::SeekRecord { 0: a } => { is::<usize>(a) } quorate::session::Action::SetSpeed { 0: a } => { is::<Speed>(a) } quorate::session::Action::Edit { 0: a, 1: b } => { is::<Edit>(a); is::<Option<u32>>(b) } quorate::session::Action::Undo => {} quorate::session::Action::Redo => {} quorate::session::Action::Open { 0: a, 1: b } => { is::<Box<Scenario>>(a); is::<Option<Time>>(b) } quorate::session::Action::MadeFrom { 0: a } => { is::<Box<Scenario>>(a) } quorate::session::Action::Check => {} quorate::session::Action::Revert => {} quorate::session::Action::Tell { 0: a } => { is::<i32>(a) } quorate::session::Action::Replay => {} quorate::session::Action::LeaveGoal => {} quorate::session::Action::Answer { 0: a } => { is::<usize>(a) } quorate::session::Action::Try { 0: a } => { is::<usize>(a) } quorate::session::Action::Solve => {} quorate::session::Action::Write { 0: a } => { is::<bool>(a) } quorate::session::Action::Record { 0: a } => { is::<usize>(a) } quorate::session::Action::RecordOn { 0: a } => { is::<usize>(a) } quorate::session::Action::KeepSolution { 0: a } => { is::<bool>(a) } quorate::session::Action::Retell => {} quorate::session::Action::Read { 0: a } => { is::<quorate::tell::Reader>(a) } quorate::session::Action::Select { 0: a } => { is::<Selection>(a) } quorate::session::Action::Ask { 0: a } => { is::<ExplanationTopic>(a) } quorate::session::Action::Look { 0: a } => { is::<Side>(a) } } }
fn _2832(a: StoryStepKind) { match a { StoryStepKind::Say => {} StoryStepKind::Ask => {} StoryStepKind::Reach => {} } }
fn _2833() where StoryStepKind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2834(a: Scenario, b: Option<Time>, c: WallClock) { is::<SessionLoader>(SessionLoader::new(a, b, c)) }
fn _2835(a: &mut SessionLoader) { is::<bool>(SessionLoader::advance(a)) }
fn _2836(a: SessionLoader) { is::<Session>(SessionLoader::finish(a)) }
const fn _2837(a: &DisplayedRun) { is::<&std::rc::Rc<Scenario>>(DisplayedRun::scenario(a)) }
const fn _2838(a: &DisplayedRun) { is::<&std::rc::Rc<Layout>>(DisplayedRun::layout(a)) }
fn _2839(a: &DisplayedRun) { is::<&dyn SimulatedRun>(DisplayedRun::run(a)) }
const fn _2840(a: &DisplayedRun) { is::<&Frame>(DisplayedRun::frame(a)) }
fn _2848(a: MessageAction) { match a { MessageAction::Drop => {} MessageAction::Deliver => {} MessageAction::Hold => {} MessageAction::Release => {} MessageAction::Delay { 0: a } => { is::<Span>(a) } MessageAction::Duplicate { 0: a } => { is::<Span>(a) } } }
fn _2849() where MessageAction: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2850() { is::<Span>(MessageAction::BY) }
fn _2851(a: Intent) { match a { Intent::Act { 0: a } => { is::<quorate::session::Action>(a) } Intent::Rename { 0: a, 1: b } => { is::<NodeId>(a); is::<String>(b) } Intent::Arrange { 0: a } => { is::<TopologyEdit>(a) } Intent::StopCleanly { 0: a } => { is::<NodeId>(a) } Intent::Fail { 0: a, 1: b } => { is::<NodeId>(a); is::<Manner>(b) } Intent::SetCluster { 0: a } => { is::<Box<Cluster>>(a) } Intent::SetScript { 0: a } => { is::<String>(a) } Intent::MoveIntervention { place: a, hand: b, by: c, is_step: d, gesture: e } => { is::<usize>(a); is::<ManualAction>(b); is::<i64>(c); is::<bool>(d); is::<u32>(e) } Intent::Set { parameter: a, value: b, gesture: c } => { is::<Parameter>(a); is::<u64>(b); is::<Option<u32>>(c) } Intent::Unpin => {} _ => {} } }
fn _2853(a: GoalProgress) { _ = GoalProgress { id: any::<String>(), say: any::<(LocalizedText, LocalizedText)>(), beat: any::<usize>(), claims: any::<Vec<bool>>(), obstacle: any::<Option<LocalizedText>>(), is_shown: any::<bool>(), is_last: any::<bool>(), number: any::<(usize, usize)>() } }
fn _2854() where GoalProgress: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2855(a: &GoalProgress) { is::<bool>(GoalProgress::is_reached(a)) }
fn _2856(a: NarrationView) { _ = NarrationView { stop: any::<NarrationStep>(), caption: any::<Caption>(), ask: any::<Option<Question>>(), answer: any::<Option<QuestionResponse>>(), show: any::<NodeSet>(), won: any::<Option<TallyRing>>(), place: any::<usize>(), stops: any::<usize>(), is_goal: any::<bool>() } }
fn _2857() where NarrationView: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2858(a: QuestionResponse) { match a { QuestionResponse::Given { 0: a } => { is::<usize>(a) } QuestionResponse::Shown => {} } }
fn _2859() where QuestionResponse: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2869(a: TopologyEdit) { match a { TopologyEdit::Put { 0: a, 1: b } => { is::<NodeSet>(a); is::<String>(b) } TopologyEdit::Rename { 0: a, 1: b } => { is::<String>(a); is::<String>(b) } TopologyEdit::Remove { 0: a } => { is::<String>(a) } TopologyEdit::Latency { 0: a, 1: b } => { is::<[String; 2]>(a); is::<Option<Span>>(b) } TopologyEdit::Arbiter { 0: a, 1: b } => { is::<NodeId>(a); is::<bool>(b) } TopologyEdit::Priority { 0: a, 1: b } => { is::<NodeId>(a); is::<u16>(b) } TopologyEdit::Leader { 0: a } => { is::<Option<NodeId>>(a) } TopologyEdit::Twin { 0: a } => { is::<NodeId>(a) } TopologyEdit::Honest => {} TopologyEdit::Tell { 0: a } => { is::<Lie>(a) } TopologyEdit::Retract { 0: a } => { is::<Lie>(a) } _ => {} } }
fn _2870() where TopologyEdit: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2871(a: &Scenario, b: &Scenario) { is::<Scenario>(quorate::session::with_variant_title(a, b)) }
fn _2872(a: DirtyFlags) { _ = DirtyFlags { moment: any::<bool>(), run: any::<bool>(), progress: any::<bool>() } }
fn _2873() where DirtyFlags: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
const fn _2874(a: DirtyFlags) { is::<bool>(DirtyFlags::any(a)) }
fn _2875(a: &Session, b: StoryStepKind, c: Lang) { is::<(usize, StoryStep)>(Session::new_step(a, b, c)) }
fn _2876(a: &Session, b: &[StoryStep]) { is::<Vec<Option<StoryPosition>>>(Session::moments_of(a, b)) }
fn _2877(a: &Session, b: usize) { is::<Option<(usize, Vec<StoryStep>)>>(Session::story_with_step_at_playhead(a, b)) }
fn _2879(a: &Session) { is::<Option<(&Goal, Option<&GoalProgress>)>>(Session::recording(a)) }
fn _2880(a: &Session) { is::<Option<usize>>(Session::recording_goal_index(a)) }
fn _2881(a: &mut Session) { Session::compute_to_completion(a) }
fn _2882(a: &Session) { is::<bool>(Session::is_seek_pending(a)) }
fn _2885(a: &Session, b: NodeSet, c: NodeSet) { is::<Vec<Edit>>(Session::edits_to_repair_links(a, b, c)) }
fn _2886(a: &Session) { is::<Vec<Edit>>(Session::edits_to_heal_partition(a)) }
fn _2887(a: &Session, b: NodeSet) { is::<Vec<Edit>>(Session::edits_to_partition(a, b)) }
fn _2888(a: &mut Session, b: Intent) { is::<Result<(), InputError>>(Session::perform(a, b)) }
fn _2890(a: &mut Session, b: NodeId, c: &str) { is::<Result<(), InputError>>(Session::rename(a, b, c)) }
fn _2891(a: &mut Session, b: &TopologyEdit) { is::<Result<(), InputError>>(Session::arrange(a, b)) }
fn _2893(a: &mut Session, b: &Cluster) { is::<Result<(), InputError>>(Session::set_cluster(a, b)) }
fn _2894(a: &mut Session, b: &str) { is::<Result<(), InputError>>(Session::set_script(a, b)) }
fn _2895(a: &mut Session, b: usize, c: &ManualAction, d: i64, e: bool, f: u32) { Session::move_intervention(a, b, c, d, e, f) }
fn _2899(a: &Session) { is::<Option<Result<Cluster, InputError>>>(Session::cluster(a)) }
const fn _2904(a: &Session) { is::<bool>(Session::is_authoring(a)) }
const fn _2905(a: &Session, b: Side) { is::<Option<&DisplayedRun>>(Session::lab(a, b)) }
const fn _2907(a: &Session) { is::<&DisplayedRun>(Session::first(a)) }
fn _2908(a: &Session) { is::<&DisplayedRun>(Session::focused(a)) }
fn _2909(a: &Session) { is::<&dyn SimulatedRun>(Session::run(a)) }
const fn _2911(a: &Session) { is::<Time>(Session::playhead_target(a)) }
fn _2913(a: &Session, b: Lang) { is::<Option<NarrationView>>(Session::telling(a, b)) }
const fn _2914(a: &Session) { is::<usize>(Session::narration_step_index(a)) }
fn _2916(a: &Session) { is::<Option<(&Goal, &GoalProgress)>>(Session::trial(a)) }
fn _2918(a: &Session) { is::<Option<&TopicExplanation>>(Session::why(a)) }
const fn _2919(a: &Session) { is::<Option<ExplanationTopic>>(Session::question(a)) }
fn _2925(a: &mut Session) { is::<Option<&'static str>>(Session::take_rejected_field(a)) }
const fn _2927(a: &mut Session) { is::<usize>(Session::take_removed_action_count(a)) }
fn _2933(a: &mut Session, b: quorate::session::Action) { is::<Option<quorate::session::Action>>(Session::try_playback_action(a, b)) }
fn _2934(a: &mut Session, b: f64, c: impl FnMut() -> bool) { is::<DirtyFlags>(Session::tick(a, b, c)) }
fn _2936(a: &str, b: &str) { is::<Result<serde_json::Value, InputError>>(quorate::survive::answer(a, b)) }
fn _2937(a: ImportedCluster) { is::<&Cluster>(&a.cluster); is::<&Vec<LocalizedText>>(&a.notes) }
fn _2938() where ImportedCluster: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2939(a: &str) { is::<Result<ImportedCluster, InputError>>(quorate::survive::import(a)) }
fn _2941(a: &str) { is::<Result<Option<(Scenario, Option<Time>)>, InputError>>(quorate::survive::from_address(a)) }
fn _2942(a: &str) { is::<Result<Scenario, InputError>>(quorate::survive::from_json(a)) }
fn _2943(a: quorate::survive::Assumption) { is::<&Option<String>>(&a.id); is::<&LocalizedText>(&a.text) }
fn _2949(a: Cluster) { is::<&String>(&a.title); is::<&quorate::survive::System>(&a.system); is::<&Vec<Member>>(&a.nodes); is::<&Vec<String>>(&a.sites); is::<&Vec<InterSiteLatency>>(&a.latencies); is::<&serde_json::Map<String, serde_json::Value>>(&a.options); is::<&Vec<String>>(&a.assumptions) }
fn _2951(a: &Cluster) { is::<Result<(), InputError>>(Cluster::check(a)) }
fn _2953(a: &str) { is::<Result<Cluster, InputError>>(Cluster::from_json(a)) }
fn _2954(a: &serde_json::Value) { is::<Result<Cluster, InputError>>(Cluster::from_value(a)) }
fn _2958(a: &Cluster, b: &[FailureStep]) { is::<ClusterCapabilities>(Cluster::after(a, b)) }
fn _2959(a: &Cluster, b: &str) { is::<Result<FailedComponent, InputError>>(Cluster::loss(a, b)) }
fn _2960(a: &mut Cluster, b: usize, c: &str) { Cluster::move_to_site(a, b, c) }
fn _2961(a: &mut Cluster, b: usize, c: Option<u64>) { Cluster::set_quorum_group(a, b, c) }
fn _2962(a: &mut Cluster, b: usize, c: Option<Attribute>) { Cluster::set_member_role(a, b, c) }
fn _2963(a: &Cluster, b: &[FailureStep], c: Option<usize>) { is::<Result<Scenario, LocalizedText>>(Cluster::run(a, b, c)) }
fn _2964(a: &Cluster, b: Option<&LocalizedText>) { is::<Scenario>(Cluster::initial_scenario(a, b)) }
fn _2965(a: &Cluster, b: &Scenario, c: &[FailureTableRow]) { is::<Option<usize>>(Cluster::simulated_row_index(a, b, c)) }
fn _2966(a: &Cluster, b: &Scenario, c: &FailureTableRow) { is::<bool>(Cluster::shows(a, b, c)) }
fn _2967(a: &Cluster) { is::<FaultToleranceReport>(Cluster::survey(a)) }
fn _2968(a: ClusterCapabilities) { is::<&quorate::survive::Answer>(&a.elects); is::<&quorate::survive::Answer>(&a.reads); is::<&quorate::survive::Answer>(&a.writes) }
fn _2969() where ClusterCapabilities: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2970(a: FailedComponent) { match a { FailedComponent::Node { 0: a } => { is::<usize>(a) } FailedComponent::Site { 0: a } => { is::<usize>(a) } FailedComponent::Link { 0: a, 1: b } => { is::<usize>(a); is::<usize>(b) } FailedComponent::Isolation { 0: a } => { is::<usize>(a) } _ => {} } }
fn _2971() where FailedComponent: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2972(a: FailureStep) { is::<&Vec<FailedComponent>>(&a.losses); is::<&bool>(&a.clean) }
fn _2973() where FailureStep: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
const fn _2974(a: Vec<FailedComponent>) { is::<FailureStep>(FailureStep::lose(a)) }
const fn _2975(a: Vec<FailedComponent>) { is::<FailureStep>(FailureStep::stop(a)) }
fn _2976(a: InterSiteLatency) { is::<&[usize; 2]>(&a.between); is::<&Span>(&a.delay) }
fn _2977() where InterSiteLatency: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2985(a: OptionSpec) { is::<&&'static str>(&a.id); is::<&OptionKind>(&a.kind) }
fn _2986() where OptionSpec: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _2995(a: quorate::survive::System) { is::<&'static [OptionSpec]>(quorate::survive::System::options(a)) }
fn _2999() { is::<&[ClusterPreset]>(quorate::survive::CLUSTER_PRESETS) }
fn _3000(a: ClusterPreset) { is::<&&'static str>(&a.id); is::<&Text>(&a.name); is::<&&'static str>(&a.document) }
fn _3001() where ClusterPreset: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _3002(a: &dyn SimulatedRun) { is::<Option<LocalizedText>>(quorate::survive::describe_client_impact(a)) }
fn _3003(a: &Scenario) { is::<Time>(quorate::survive::initial_playhead_time(a)) }
fn _3004(a: &Scenario) { is::<Time>(quorate::survive::steady_state_time(a)) }
fn _3005(a: Advice) { is::<&LocalizedText>(&a.text); is::<&Cluster>(&a.cluster) }
fn _3007(a: FailureCategory) { match a { FailureCategory::Nodes => {} FailureCategory::Sites => {} FailureCategory::Links => {} FailureCategory::Pairs => {} FailureCategory::Order => {} _ => {} } }
fn _3008() where FailureCategory: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
const fn _3009(a: FailureCategory) { is::<Text>(FailureCategory::name(a)) }
fn _3010(a: FailureTableRow) { is::<&FailureCategory>(&a.group); is::<&LocalizedText>(&a.lost); is::<&Vec<FailureStep>>(&a.steps); is::<&Option<usize>>(&a.leader); is::<&ClusterCapabilities>(&a.outcome); is::<&Vec<String>>(&a.depends_on); is::<&bool>(&a.is_split_brain); is::<&LocalizedText>(&a.verdict); is::<&LocalizedText>(&a.assumed_verdict); is::<&LocalizedText>(&a.why); is::<&quorate::survive::Answer>(&a.loses_writes); is::<&LocalizedText>(&a.data); is::<&LocalizedText>(&a.assumed_data_verdict); is::<&LocalizedText>(&a.data_why) }
fn _3011() where FailureTableRow: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _3012(a: FaultToleranceReport) { is::<&LocalizedText>(&a.rule); is::<&LocalizedText>(&a.health_assumption); is::<&Vec<LocalizedText>>(&a.warnings); is::<&Option<LocalizedText>>(&a.assumptions_footnote); is::<&Vec<FailureTableRow>>(&a.rows); is::<&Vec<quorate::survive::Assumption>>(&a.assumptions); is::<&Vec<LocalizedText>>(&a.notes); is::<&Option<LocalizedText>>(&a.availability); is::<&LocalizedText>(&a.weakness); is::<&Option<Advice>>(&a.advice); is::<&LocalizedText>(&a.data); is::<&Option<Advice>>(&a.data_advice) }
fn _3013() where FaultToleranceReport: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _3014(a: &FaultToleranceReport, b: &Cluster, c: Lang) { is::<serde_json::Value>(FaultToleranceReport::to_json(a, b, c)) }
fn _3016(a: &str) { is::<Result<Axis, LocalizedText>>(Axis::parse(a)) }
fn _3017() where RandomizedField: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _3018(a: &str) { is::<Result<RandomizedField, LocalizedText>>(RandomizedField::parse(a)) }
fn _3019(a: SweepGroup) { is::<&serde_json::Map<String, serde_json::Value>>(&a.vary); is::<&u64>(&a.runs); is::<&[u64; 5]>(&a.outcomes); is::<&Option<u64>>(&a.broken); is::<&u64>(&a.asked); is::<&u64>(&a.answered); is::<&Vec<f64>>(&a.ms); is::<&Vec<f64>>(&a.reads); is::<&Vec<f64>>(&a.writes); is::<&u64>(&a.fresh); is::<&u64>(&a.sent); is::<&u64>(&a.written) }
fn _3020() where SweepGroup: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _3021(a: &SweepGroup, b: u64) { is::<Option<f64>>(SweepGroup::percentile(a, b)) }
fn _3022(a: &SweepGroup, b: SweepStatistic) { is::<Option<f64>>(SweepGroup::measured(a, b)) }
fn _3023(a: &SweepGroup, b: SweepStatistic) { is::<Option<[f64; 2]>>(SweepGroup::interval(a, b)) }
fn _3024(a: &SweepGroup, b: SweepMetric) { is::<Option<f64>>(SweepGroup::metric_mean(a, b)) }
fn _3025(a: &SweepGroup) { is::<Option<f64>>(SweepGroup::mean(a)) }
fn _3026(a: impl IntoIterator<Item = Sample>) { is::<Vec<SweepGroup>>(quorate::sweep::group_samples(a)) }
fn _3027(a: SweepMetric) { match a { SweepMetric::Answered => {} SweepMetric::Refused => {} SweepMetric::Stale => {} SweepMetric::Lost => {} SweepMetric::Latency => {} SweepMetric::Messages => {} SweepMetric::Bytes => {} SweepMetric::Unavailable => {} } }
fn _3028() where SweepMetric: Send + Sync + clap::ValueEnum + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3029() { is::<&[SweepMetric]>(&SweepMetric::ALL) }
fn _3030(a: SweepMetric, b: &RunMetrics) { is::<Option<f64>>(SweepMetric::of(a, b)) }
fn _3032(a: TimedInterval) { _ = TimedInterval { from: any::<Option<Claim>>(), to: any::<Claim>() } }
fn _3033() where TimedInterval: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _3034(a: Sample) { _ = Sample { point: any::<u64>(), vary: any::<serde_json::Map<String, serde_json::Value>>(), seed: any::<u64>(), outcome: any::<_>(), broken: any::<Option<bool>>(), ms: any::<Option<f64>>(), sent: any::<Option<u32>>(), written: any::<Option<u32>>(), read_us: any::<Option<u64>>(), figures: any::<RunMetrics>() } }
fn _3037(a: &Scenario, b: &SweepSpec) { is::<Result<Sweep, InputError>>(Sweep::of(a, b)) }
fn _3038(a: &Scenario, b: Vec<Axis>, c: u64, d: Option<TimedInterval>) { is::<Result<Sweep, InputError>>(Sweep::new(a, b, c, d)) }
fn _3039(a: Sweep, b: Vec<RandomizedField>) { is::<Result<Sweep, InputError>>(Sweep::with_randomized_fields(a, b)) }
fn _3040(a: Sweep, b: Vec<Claim>) { is::<Result<Sweep, InputError>>(Sweep::with_claims(a, b)) }
fn _3041(a: &Sweep) { is::<u64>(Sweep::run_count(a)) }
fn _3042(a: &Sweep, b: u64) { is::<Result<(serde_json::Map<String, serde_json::Value>, Scenario), InputError>>(Sweep::scenario(a, b)) }
fn _3043(a: &Sweep, b: u64) { is::<Result<Sample, InputError>>(Sweep::run(a, b)) }
fn _3048() where CheckRequest: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3052(a: HistoryOperationBar) { _ = HistoryOperationBar { process: any::<String>(), row: any::<u16>(), label: any::<LocalizedText>(), from: any::<u32>(), until: any::<Option<u32>>(), point: any::<Option<u32>>(), stuck: any::<bool>() } }
fn _3053() where HistoryOperationBar: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3055(a: CompareReport) { _ = CompareReport { part: any::<u16>(), rows: any::<Vec<(String, Option<RunMetrics>)>>() } }
fn _3057(a: CompareRequest) { _ = CompareRequest { document: any::<String>(), protocols: any::<Vec<String>>() } }
fn _3058() where CompareRequest: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3076(a: CounterexampleStep) { _ = CounterexampleStep { action: any::<LocalizedText>(), state: any::<LocalizedText>() } }
fn _3077() where CounterexampleStep: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _3081(a: ExploreRequest) { _ = ExploreRequest { what: any::<ExploreTarget>(), symmetry: any::<bool>(), go_on: any::<bool>(), memory_mb: any::<u32>() } }
fn _3082() where ExploreRequest: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _3083(a: ExploreStatus) { match a { ExploreStatus::Going => {} ExploreStatus::Complete => {} ExploreStatus::Bounded => {} ExploreStatus::Violated => {} ExploreStatus::OutOfMemory => {} } }
fn _3084() where ExploreStatus: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _3085(a: ExploreTarget) { match a { ExploreTarget::Model { model: a, constants: b, quorums: c } => { is::<String>(a); is::<String>(b); is::<Vec<String>>(c) } ExploreTarget::Scenario { document: a, bounds: b } => { is::<String>(a); is::<[u8; 7]>(b) } } }
fn _3086() where ExploreTarget: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _3087(a: ExploredProperty) { _ = ExploredProperty { name: any::<LocalizedText>(), statement: any::<LocalizedText>(), sometimes: any::<bool>(), seen: any::<bool>() } }
fn _3088() where ExploredProperty: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3089() { is::<[u8; 7]>(quorate::task::default_bounds()) }
fn _3090(a: CounterexampleSize) { _ = CounterexampleSize { events: any::<u32>(), nodes: any::<u16>(), faults: any::<u16>(), commands: any::<u32>(), length_us: any::<u64>() } }
fn _3091() where CounterexampleSize: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + serde::Serialize {}
fn _3092(a: FindPhase) { match a { FindPhase::Searching => {} FindPhase::Shrinking => {} FindPhase::Over => {} } }
fn _3093() where FindPhase: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _3096(a: FindRequest) { _ = FindRequest { document: any::<String>(), seed: any::<u64>(), schedules: any::<u64>() } }
fn _3097() where FindRequest: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3098(a: FoundCounterexample) { _ = FoundCounterexample { document: any::<String>(), property: any::<String>(), name: any::<LocalizedText>(), sentence: any::<LocalizedText>(), quorums: any::<Option<[String; 2]>>(), at_us: any::<u64>(), schedule: any::<u64>(), first: any::<CounterexampleSize>(), size: any::<CounterexampleSize>() } }
fn _3099() where FoundCounterexample: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3100(a: OptimalStrategy) { _ = OptimalStrategy { 0: any::<Vec<QuorumUsage>>() } }
fn _3101() where OptimalStrategy: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3102(a: &OptimalStrategy, b: NodeId) { is::<f64>(OptimalStrategy::load_of(a, b)) }
fn _3103(a: &OptimalStrategy) { is::<f64>(OptimalStrategy::load(a)) }
fn _3104(a: &OptimalStrategy) { is::<f64>(OptimalStrategy::mean_quorum_size(a)) }
fn _3105(a: OptimalStrategyRequest) { _ = OptimalStrategyRequest { document: any::<String>(), first: any::<f64>(), failures: any::<u32>() } }
fn _3106() where OptimalStrategyRequest: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3107(a: QuorumUsage) { _ = QuorumUsage { phase: any::<Phase>(), nodes: any::<Vec<NodeId>>(), share: any::<f64>() } }
fn _3108() where QuorumUsage: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3109(a: &Spec) { is::<[Phase; 2]>(quorate::task::workload_phases(a)) }
fn _3110(a: ReproducedResult) { _ = ReproducedResult { measure: any::<String>(), ours: any::<Option<f64>>(), interval: any::<Option<(f64, Option<f64>)>>(), theirs: any::<f64>() } }
fn _3111() where ReproducedResult: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3114(a: SweepRequest) { _ = SweepRequest { document: any::<String>() } }
fn _3115() where SweepRequest: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3116(a: SweepRow) { _ = SweepRow { vary: any::<Vec<(String, String)>>(), runs: any::<u64>(), outcomes: any::<_>(), figures: any::<Vec<Option<(f64, u64)>>>(), times: any::<Vec<(f64, u64)>>(), timed: any::<u64>(), published: any::<Vec<ReproducedResult>>() } }
fn _3119(a: &SweepRequest, b: &SweepRow, c: u64) { is::<Option<Scenario>>(quorate::task::scenario_for_run(a, b, c)) }
fn _3120(a: QuorumSystemCost) { _ = QuorumSystemCost { load: any::<Option<f64>>(), wait: any::<f64>(), failures: any::<u32>() } }
fn _3121() where QuorumSystemCost: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3122(a: QuorumSystemsRequest) { _ = QuorumSystemsRequest { document: any::<String>() } }
fn _3123() where QuorumSystemsRequest: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3124(a: SystemsReport) { _ = SystemsReport { costs: any::<Vec<QuorumSystemCost>>() } }
fn _3126(a: &Scenario) { is::<Vec<WellKnownSystem>>(quorate::task::comparable_quorum_systems(a)) }
fn _3127(a: TaskRequest) { match a { TaskRequest::Find { 0: a } => { is::<FindRequest>(a) } TaskRequest::Explore { 0: a } => { is::<ExploreRequest>(a) } TaskRequest::Check { 0: a } => { is::<CheckRequest>(a) } TaskRequest::Compare { 0: a } => { is::<CompareRequest>(a) } TaskRequest::Sweep { 0: a } => { is::<SweepRequest>(a) } TaskRequest::WhatIf { 0: a } => { is::<WhatIfOrder>(a) } TaskRequest::Systems { 0: a } => { is::<QuorumSystemsRequest>(a) } TaskRequest::Strategy { 0: a } => { is::<OptimalStrategyRequest>(a) } } }
fn _3128() where TaskRequest: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3129(a: TaskReport) { match a { TaskReport::Find { 0: a } => { is::<FindReport>(a) } TaskReport::Explore { 0: a } => { is::<ExploreReport>(a) } TaskReport::Check { 0: a } => { is::<CheckReport>(a) } TaskReport::Compare { 0: a } => { is::<CompareReport>(a) } TaskReport::Sweep { 0: a } => { is::<SweepReport>(a) } TaskReport::WhatIf { 0: a } => { is::<WhatIfReport>(a) } TaskReport::Systems { 0: a } => { is::<SystemsReport>(a) } TaskReport::Strategy { 0: a } => { is::<OptimalStrategy>(a) } TaskReport::Refused { 0: a } => { is::<LocalizedText>(a) } } }
fn _3130() where TaskReport: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3131(a: TaskUpdate) { _ = TaskUpdate { report: any::<TaskReport>(), goes_on: any::<bool>(), ms: any::<u32>() } }
fn _3132() where TaskUpdate: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _3133(a: &TaskRequest) { is::<Task>(Task::new(a)) }
fn _3135(a: &Task) { is::<TaskReport>(Task::report(a)) }
fn _3136(a: CausalStep) { is::<&usize>(&a.record) }
fn _3137() where CausalStep: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3138(a: CausalStep, b: &dyn SimulatedRun, c: Lang) { is::<Option<String>>(CausalStep::input(a, b, c)) }
fn _3139(a: &dyn SimulatedRun, b: u32) { is::<Vec<CausalStep>>(quorate::tell::causes(a, b)) }
fn _3140(a: &dyn SimulatedRun) { is::<RunPosition>(quorate::tell::current_position(a)) }
fn _3141(a: &mut dyn SimulatedRun, b: u32) { is::<Option<TallyRing>>(quorate::tell::quorum_completed_by(a, b)) }
fn _3142(a: &dyn SimulatedRun) { is::<u32>(quorate::tell::replayed_events_max(a)) }
fn _3145(a: Time, b: Time) { is::<f64>(quorate::tell::fast_forward_speed(a, b)) }
fn _3147(a: &dyn SimulatedRun, b: &NarrationStep) { is::<Time>(quorate::tell::slowdown_start(a, b)) }
fn _3148(a: &Scenario, b: &dyn SimulatedRun) { is::<Option<NarrationStep>>(quorate::tell::poster(a, b)) }
fn _3149(a: ExplanationTopic) { match a { ExplanationTopic::Node { 0: a } => { is::<NodeId>(a) } ExplanationTopic::Message { 0: a } => { is::<MessageName>(a) } ExplanationTopic::Slot { 0: a, 1: b } => { is::<NodeId>(a); is::<u32>(b) } } }
fn _3150() where ExplanationTopic: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3151() where TopicExplanation: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _3152(a: &mut dyn SimulatedRun, b: ExplanationTopic) { is::<Option<TopicExplanation>>(TopicExplanation::of(a, b)) }
fn _3153(a: &mut dyn SimulatedRun, b: ExplanationTopic, c: u32) { is::<Option<TopicExplanation>>(TopicExplanation::with_replay_limit(a, b, c)) }
const fn _3154(a: &TopicExplanation) { is::<ExplanationTopic>(TopicExplanation::topic(a)) }
fn _3155(a: &TopicExplanation, b: &Frame) { is::<bool>(TopicExplanation::is_valid_in_frame(a, b)) }
fn _3156(a: &TopicExplanation, b: &Spec, c: Lang) { is::<String>(TopicExplanation::text(a, b, c)) }
fn _3157(a: NarrationStep) { _ = NarrationStep { at: any::<Time>(), event: any::<u32>(), said: any::<NarrationSubject>() } }
fn _3158() where NarrationStep: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3159(a: &NarrationStep, b: &dyn SimulatedRun) { is::<RunPosition>(NarrationStep::moment(a, b)) }
fn _3160(a: &NarrationStep, b: &Scenario) { is::<NodeSet>(NarrationStep::story_highlights(a, b)) }
fn _3161(a: &NarrationStep, b: &Scenario, c: &dyn SimulatedRun, d: Lang) { is::<Caption>(NarrationStep::caption(a, b, c, d)) }
fn _3162(a: NarrationSubject) { match a { NarrationSubject::Title => {} NarrationSubject::Beat { 0: a } => { is::<usize>(a) } NarrationSubject::Record { 0: a } => { is::<usize>(a) } NarrationSubject::Broken { 0: a } => { is::<usize>(a) } NarrationSubject::Stuck { 0: a } => { is::<usize>(a) } NarrationSubject::Changed => {} NarrationSubject::Plain { 0: a } => { is::<usize>(a) } NarrationSubject::End => {} } }
fn _3163() where NarrationSubject: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _3164(a: NarrationSubject) { is::<Option<usize>>(NarrationSubject::story_step_index(a)) }
fn _3165() where Narration: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _3166(a: &Scenario, b: &[StoryStep], c: bool, d: &dyn SimulatedRun) { is::<Narration>(Narration::of(a, b, c, d)) }
fn _3167(a: &Scenario, b: &dyn SimulatedRun) { is::<Narration>(Narration::plain(a, b)) }
fn _3168(a: &Narration) { is::<&[NarrationStep]>(Narration::steps(a)) }
const fn _3169(a: &Narration) { is::<Time>(Narration::until(a)) }
fn _3170(a: &Narration, b: u32) { is::<Option<usize>>(Narration::at(a, b)) }
fn _3177(a: &Spec, b: &Fact) { is::<&'static str>(quorate::view::names::message_type_name(a, b)) }
fn _3178(a: &Spec, b: MessageSelector, c: Lang) { is::<String>(quorate::view::names::message_id(a, b, c)) }
fn _3179(a: &Spec, b: &InFlightMessage, c: Lang) { is::<String>(quorate::view::names::message(a, b, c)) }
fn _3180(a: impl IntoIterator<Item = NodeId>, b: Lang) { is::<String>(quorate::view::names::nodes(a, b)) }
fn _3183(a: &str) { is::<String>(quorate::view::names::mid_sentence_case(a)) }
fn _3184(a: NodeSet, b: NodeSet, c: Lang) { is::<(String, String)>(quorate::view::names::senders_and_receivers(a, b, c)) }
fn _3186(a: &Fault, b: usize, c: bool, d: Lang) { is::<String>(quorate::view::names::fault_accessible_name(a, b, c, d)) }
fn _3188(a: Arrow) { _ = Arrow { from: any::<NodeId>(), to: any::<NodeId>(), sent: any::<Time>(), ended: any::<Time>(), lost: any::<bool>(), code: any::<u8>(), ink: any::<MessageColour>() } }
fn _3190() { is::<f64>(quorate::view::TRAFFIC_BUCKET_PX) }
fn _3195(a: Caption) { _ = Caption { text: any::<String>(), small: any::<String>(), alert: any::<Option<String>>(), mood: any::<CaptionKind>() } }
fn _3197(a: CaptionKind) { match a { CaptionKind::Telling => {} CaptionKind::Gathering => {} CaptionKind::Broken => {} } }
fn _3198() where CaptionKind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _3199(a: CaptionMode) { match a { CaptionMode::Watching => {} CaptionMode::Stepping => {} } }
fn _3200() where CaptionMode: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3201(a: &Frame, b: &dyn SimulatedRun, c: CaptionMode, d: Lang) { is::<Caption>(quorate::view::caption(a, b, c, d)) }
fn _3202(a: &Record) { is::<bool>(quorate::view::is_describable(a)) }
fn _3203(a: &Record, b: &dyn SimulatedRun, c: Lang) { is::<Caption>(quorate::view::record_caption(a, b, c)) }
fn _3204(a: &MissedDeadline, b: Lang) { is::<Caption>(quorate::view::stuck_caption(a, b)) }
fn _3205(a: &Violation, b: Lang) { is::<Caption>(quorate::view::violation_caption(a, b)) }
fn _3206(a: CheckStatus) { match a { CheckStatus::Holds => {} CheckStatus::Breaks { 0: a } => { is::<Time>(a) } CheckStatus::Broken { 0: a } => { is::<Time>(a) } CheckStatus::Undecided { 0: a } => { is::<Time>(a) } CheckStatus::Partly { 0: a } => { is::<Time>(a) } CheckStatus::Came { 0: a } => { is::<Time>(a) } CheckStatus::Comes { 0: a } => { is::<Time>(a) } CheckStatus::Waits { 0: a } => { is::<Option<Time>>(a) } CheckStatus::WillBeStuck { 0: a } => { is::<Time>(a) } CheckStatus::Stuck { 0: a } => { is::<Time>(a) } CheckStatus::NotJudged { 0: a } => { is::<Time>(a) } CheckStatus::Never => {} } }
fn _3207() where CheckStatus: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3208(a: &PropertyResult, b: &dyn SimulatedRun, c: &Frame) { is::<CheckStatus>(CheckStatus::of(a, b, c)) }
const fn _3209(a: CheckStatus) { is::<StatusStyle>(CheckStatus::style(a)) }
const fn _3210(a: CheckStatus, b: PropertyKind) { is::<(Text, Option<Time>)>(CheckStatus::text(a, b)) }
fn _3211(a: StatusStyle) { match a { StatusStyle::Good => {} StatusStyle::Open => {} StatusStyle::Later => {} StatusStyle::Unknown => {} StatusStyle::Bad => {} } }
fn _3212() where StatusStyle: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _3213(a: &PropertyResult, b: &dyn SimulatedRun) { is::<Option<NodeSet>>(quorate::view::lagging_nodes(a, b)) }
fn _3214(a: &PropertyResult, b: &dyn SimulatedRun) { is::<Option<(Time, Option<&Witness>)>>(quorate::view::property_result_time(a, b)) }
fn _3215(a: FaultBarRect) { _ = FaultBarRect { x: any::<f64>(), y: any::<f64>(), width: any::<f64>(), height: any::<f64>() } }
fn _3216() where FaultBarRect: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _3217(a: TimelineFaultBar) { _ = TimelineFaultBar { place: any::<usize>(), class: any::<String>(), panes: any::<Vec<FaultBarRect>>(), solid: any::<bool>(), label: any::<String>(), name: any::<String>(), endless: any::<bool>() } }
fn _3218() where TimelineFaultBar: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _3219(a: &TimelineFaultBar) { is::<_>(TimelineFaultBar::labels(a)) }
fn _3220(a: impl IntoIterator<Item = (&'static Fault, bool)>, b: &Lanes, c: Time, d: Lang) { is::<Vec<TimelineFaultBar>>(quorate::view::fault_bars(a, b, c, d)) }
fn _3225() { is::<f64>(quorate::view::DEFAULT_FLIGHT_SECONDS) }
fn _3226(a: MessageColour) { match a { MessageColour::Hue { 0: a } => { is::<u8>(a) } MessageColour::Grey => {} MessageColour::Red => {} } }
fn _3227() where MessageColour: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3228() { is::<usize>(MessageColour::COUNT) }
const fn _3229(a: MessageColour) { is::<usize>(MessageColour::index(a)) }
const fn _3230(a: MessageColour) { is::<&'static str>(MessageColour::class(a)) }
fn _3231(a: &InFlightMessage, b: Time, c: bool) { is::<f64>(quorate::view::flight_progress(a, b, c)) }
fn _3232(a: &Spec, b: &Fact) { is::<MessageColour>(quorate::view::message_colour(a, b)) }
fn _3233(a: Outcome, b: Lang) { is::<String>(quorate::view::reply_label(a, b)) }
fn _3234() where ComparableSummary: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + Default {}
fn _3235(a: &dyn SimulatedRun) { is::<Option<ComparableSummary>>(ComparableSummary::of(a)) }
fn _3236(a: &ComparableSummary, b: &ComparableSummary, c: Lang) { is::<String>(ComparableSummary::describe_change(a, b, c)) }
fn _3237(a: &ComparableSummary, b: &ComparableSummary, c: [&str; 2], d: Lang) { is::<String>(ComparableSummary::describe_change_with_names(a, b, c, d)) }
fn _3238(a: DecisionMarker) { _ = DecisionMarker { at: any::<Time>(), node: any::<NodeId>(), which: any::<u32>() } }
fn _3239() where DecisionMarker: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3240() where LaneHistory: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _3241(a: &mut LaneHistory, b: &dyn SimulatedRun) { LaneHistory::follow(a, b) }
fn _3242() { is::<usize>(LaneHistory::SLICE) }
fn _3243(a: &mut LaneHistory, b: &dyn SimulatedRun, c: usize) { is::<bool>(LaneHistory::read_new_records_up_to(a, b, c)) }
fn _3244(a: &LaneHistory) { is::<usize>(LaneHistory::nodes(a)) }
const fn _3245(a: &LaneHistory) { is::<Time>(LaneHistory::until(a)) }
fn _3246(a: &LaneHistory, b: NodeId, c: Time, d: Time) { is::<&[LaneSegment]>(LaneHistory::lane(a, b, c, d)) }
fn _3247(a: &LaneHistory, b: Time, c: Time) { is::<&[DecisionMarker]>(LaneHistory::decided(a, b, c)) }
fn _3248(a: LaneSegment) { _ = LaneSegment { from: any::<Time>(), until: any::<Time>(), doing: any::<LaneState>() } }
fn _3249() where LaneSegment: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3250(a: LaneState) { match a { LaneState::Role { role: a, epoch: b, leads: c } => { is::<u8>(a); is::<u32>(b); is::<bool>(c) } LaneState::Paused => {} LaneState::Crashed => {} } }
fn _3251() where LaneState: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3252(a: LaneState, b: &Spec) { is::<u8>(LaneState::rank(a, b)) }
fn _3260(a: &Lanes) { is::<f64>(Lanes::pixels_per_us(a)) }
fn _3268(a: &Lanes, b: f64, c: f64) { is::<(f64, f64)>(Lanes::panned_to(a, b, c)) }
fn _3269(a: &Lanes, b: f64) { is::<f64>(Lanes::zoom_anchor(a, b)) }
fn _3275(a: LeaderBar) { _ = LeaderBar { node: any::<NodeId>(), from: any::<Time>(), until: any::<Time>(), role: any::<u8>(), hue: any::<u8>(), line: any::<u8>() } }
fn _3276() where LeaderBar: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3277(a: &LaneHistory, b: &Spec) { is::<Vec<LeaderBar>>(quorate::view::leader_bars(a, b)) }
fn _3278(a: &LaneHistory, b: &Spec) { is::<Vec<LeaderBar>>(quorate::view::visible_leader_bars(a, b)) }
fn _3279(a: LevelChart) { _ = LevelChart { lines: any::<Vec<LevelLine>>(), least: any::<i64>(), most: any::<i64>() } }
fn _3280() where LevelChart: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _3281(a: &Trace, b: usize) { is::<LevelChart>(LevelChart::of(a, b)) }
fn _3282(a: usize) { is::<LevelChart>(LevelChart::new(a)) }
fn _3283(a: &mut LevelChart, b: &Trace, c: std::ops::Range<usize>) { LevelChart::read(a, b, c) }
fn _3284(a: &mut LevelChart) { LevelChart::finish(a) }
fn _3285(a: &LevelChart, b: &LevelLine, c: Time, d: f64, e: f64) { is::<String>(LevelChart::path(a, b, c, d, e)) }
fn _3288() where LinearizationFinder: Send + Sync {}
fn _3289(a: Model, b: &History, c: Time) { is::<LinearizationFinder>(LinearizationFinder::new(a, b, c)) }
fn _3290(a: &mut LinearizationFinder, b: &History, c: usize) { is::<Option<PartialLinearization>>(LinearizationFinder::advance(a, b, c)) }
fn _3291(a: PartialLinearization) { _ = PartialLinearization { order: any::<Vec<u32>>(), points: any::<Vec<Option<u64>>>(), unordered: any::<Vec<u32>>(), stuck: any::<Option<(u32, Time)>>() } }
fn _3292() where PartialLinearization: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _3293(a: LinearizationRef<'static>) { _ = LinearizationRef { order: any::<&[u32]>(), points: any::<&[Option<u64>]>(), stuck: any::<Option<(u32, Time)>>() } }
fn _3294() where LinearizationRef<'static>: Send + Sync + Clone + Copy + std::fmt::Debug + Default {}
fn _3299(a: &[Operation], b: LinearizationRef<'_>, c: Time, d: Lang) { is::<Vec<MemoryCell>>(quorate::view::memory_cells(a, b, c, d)) }
fn _3303(a: LinearizationPoints<'static>) { _ = LinearizationPoints { points: any::<&[Option<u64>]>(), unordered: any::<&[u32]>() } }
fn _3304() where LinearizationPoints<'static>: Send + Sync + Clone + Copy + std::fmt::Debug + Default {}
fn _3311(a: &[Operation], b: (Time, Time), c: Time, d: LinearizationPoints<'_>, e: Lang) { is::<OperationLanes>(quorate::view::operation_lanes(a, b, c, d, e)) }
fn _3313(a: StoredItem) { _ = StoredItem { cells: any::<Vec<StoredVersion>>(), differs: any::<bool>() } }
fn _3314() where StoredItem: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _3315(a: StoredItemGroup) { _ = StoredItemGroup { title: any::<Text>(), rows: any::<Vec<StoredItemRow>>() } }
fn _3316() where StoredItemGroup: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _3317(a: &StoredItemGroup, b: usize) { is::<bool>(StoredItemGroup::should_transpose(a, b)) }
fn _3318(a: StoredItemRow) { _ = StoredItemRow { name: any::<String>(), nodes: any::<Vec<StoredItem>>() } }
fn _3319() where StoredItemRow: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _3320(a: StoredVersion) { _ = StoredVersion { value: any::<String>(), version: any::<Option<String>>(), state: any::<CellState>() } }
fn _3321() where StoredVersion: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _3322(a: &dyn SimulatedRun, b: Lang) { is::<Vec<StoredItemGroup>>(quorate::view::stored_data_table(a, b)) }
fn _3323(a: TallyRing) { _ = TallyRing { gatherer: any::<NodeId>(), phase: any::<Phase>(), epoch: any::<u32>(), hue: any::<u8>(), shares: any::<Vec<VoterArc>>(), yes: any::<NodeSet>(), coming: any::<Vec<NodeId>>(), open: any::<NodeSet>(), no: any::<NodeSet>(), weight: any::<u32>(), threshold: any::<u32>(), total: any::<u32>(), possible: any::<u32>(), next: any::<Option<Box<TallyRing>>>() } }
fn _3325(a: &TallyRing) { is::<String>(TallyRing::format_yes_votes(a)) }
fn _3326(a: &TallyRing, b: &VoterArc) { is::<u32>(TallyRing::weight_of(a, b)) }
fn _3329(a: &TallyRing) { is::<f64>(TallyRing::threshold_fraction(a)) }
fn _3331(a: &TallyRing, b: &Rule) { is::<&[NodeId]>(TallyRing::deciding_voters(a, b)) }
fn _3332(a: &TallyRing) { is::<Vec<VoterArc>>(TallyRing::arcs(a)) }
fn _3333(a: TallyVoteState) { match a { TallyVoteState::Yes => {} TallyVoteState::ComingYes => {} TallyVoteState::Open => {} TallyVoteState::Spare => {} TallyVoteState::ComingNo => {} TallyVoteState::No => {} } }
fn _3334() where TallyVoteState: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
const fn _3335(a: TallyVoteState) { is::<&'static str>(TallyVoteState::class(a)) }
fn _3336(a: VoterArc) { _ = VoterArc { node: any::<NodeId>(), answer: any::<TallyVoteState>(), from: any::<f64>(), until: any::<f64>() } }
fn _3337() where VoterArc: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _3338(a: &str, b: Lang) { is::<Vec<(&str, Option<&'static str>)>>(quorate::view::annotate_terms(a, b)) }
fn _3339() where TraceQuery: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _3340(a: &str) { is::<Option<TraceQuery>>(TraceQuery::read(a)) }
fn _3341(a: &TraceQuery, b: &Trace, c: &Record, d: &Spec) { is::<bool>(TraceQuery::matches_record(a, b, c, d)) }
fn _3342(a: &TraceQuery, b: &Trace, c: &Spec, d: usize, e: bool, f: usize) { is::<Result<usize, Option<usize>>>(TraceQuery::find(a, b, c, d, e, f)) }
fn _3350(a: &mut Labels, b: &[InFlightMessage]) { Labels::keep(a, b) }
fn _3351(a: &mut Labels, b: &quorate::view::Ring, c: &InFlightMessage, d: (f64, f64), e: Time, f: bool) { is::<Option<Part>>(Labels::part(a, b, c, d, e, f)) }
fn _3352(a: &mut Labels, b: &InFlightMessage) { Labels::silence(a, b) }
fn _3363(a: &Frame, b: &dyn SimulatedRun, c: &quorate::view::Ring, d: Lang, e: bool) { is::<Vec<NodeMark>>(quorate::view::node_marks(a, b, c, d, e)) }
fn _3378(a: Summary) { _ = Summary { face: any::<StatusStyle>(), of: any::<Vec<(PropertyResult, CheckStatus)>>() } }
fn _3380(a: &dyn SimulatedRun, b: &Frame) { is::<Summary>(Summary::of(a, b)) }
