// Written by surface.mjs. Nothing here is called: it only has to compile.

use quorate_lab::check::guarantees::Lapse;
use quorate_lab::check::guarantees::Staleness;
use quorate_lab::check::guarantees::Sessions;
use quorate_lab::check::guarantees::Judging;
use quorate_lab::check::linear::moments::Event;
use quorate_lab::check::linear::Clients;
use quorate_lab::check::linear::Fits;
use quorate_lab::check::linear::Following;
use quorate_lab::check::linear::Model;
use quorate_lab::check::linear::Object;
use quorate_lab::check::linear::State;
use quorate_lab::check::linear::Texts;
use quorate_lab::check::linear::Lineariser;
use quorate_lab::check::linear::SoFar;
use quorate_lab::check::linear::Doubt;
use quorate_lab::check::linear::Budget;
use quorate_lab::check::linear::Failure;
use quorate_lab::check::linear::Limit;
use quorate_lab::check::linear::Verdict;
use quorate_lab::check::linear::Checked;
use quorate_lab::check::linear::Checking;
use quorate_lab::check::linear::Names;
use quorate_lab::check::linear::Datum;
use quorate_lab::check::linear::Doing;
use quorate_lab::check::linear::Answer;
use quorate_lab::check::linear::Call;
use quorate_lab::check::stage::Stage;
use quorate_lab::check::Agreement;
use quorate_lab::check::AllPrepared;
use quorate_lab::check::Answers;
use quorate_lab::check::Blameless;
use quorate_lab::check::ChosenStable;
use quorate_lab::check::CommitAgreement;
use quorate_lab::check::Decides;
use quorate_lab::check::ElectionSafety;
use quorate_lab::check::Calm;
use quorate_lab::check::Eventually;
use quorate_lab::check::Goals;
use quorate_lab::check::Hasty;
use quorate_lab::check::Sometimes;
use quorate_lab::check::Wait;
use quorate_lab::check::Ground;
use quorate_lab::check::LeaderAppendOnly;
use quorate_lab::check::LeaderCompleteness;
use quorate_lab::check::Leads;
use quorate_lab::check::LeaseExclusion;
use quorate_lab::check::NoLateWrites;
use quorate_lab::check::LockForEach;
use quorate_lab::check::LockGranted;
use quorate_lab::check::LogMatching;
use quorate_lab::check::Monitor;
use quorate_lab::check::MutualExclusion;
use quorate_lab::check::NoFork;
use quorate_lab::check::NoGap;
use quorate_lab::check::NoNeedlessAbort;
use quorate_lab::check::NoReversal;
use quorate_lab::check::P2c;
use quorate_lab::check::Answered;
use quorate_lab::check::Contended;
use quorate_lab::check::KnownToAll;
use quorate_lab::check::LeaderReplaced;
use quorate_lab::check::Point;
use quorate_lab::check::Serializable;
use quorate_lab::check::Settles;
use quorate_lab::check::Spreads;
use quorate_lab::check::StaleRead;
use quorate_lab::check::Validity;
use quorate_lab::check::Versions;
use quorate_lab::check::Written;
use quorate_lab::check::WellBehaved;
use quorate_lab::check::Property;
use quorate_lab::check::Memory;
use quorate_lab::explore::Bounded;
use quorate_lab::explore::Bounds;
use quorate_lab::explore::Choice;
use quorate_lab::explore::Constant;
use quorate_lab::explore::Constants;
use quorate_lab::explore::Counts;
use quorate_lab::explore::Explorer;
use quorate_lab::explore::Found;
use quorate_lab::explore::Limits;
use quorate_lab::explore::Progress;
use quorate_lab::explore::Step;
use quorate_lab::explore::Quorums;
use quorate_lab::explore::Refusal;
use quorate_lab::explore::Action;
use quorate_lab::explore::Expect;
use quorate_lab::explore::Next;
use quorate_lab::explore::Symmetry;
use quorate_lab::explore::System;
use quorate_lab::machines::Kv;
use quorate_lab::machines::Lock;
use quorate_lab::machines::Locks;
use quorate_lab::machines::LogClock;
use quorate_lab::machines::Machine;
use quorate_lab::machines::MachineKind;
use quorate_lab::machines::MachineSetup;
use quorate_lab::machines::Offered;
use quorate_lab::machines::Item;
use quorate_lab::machines::Namespace;
use quorate_lab::machines::Partition;
use quorate_lab::machines::Shard;
use quorate_lab::model::declare::Settable;
use quorate_lab::model::declare::Arc;
use quorate_lab::model::declare::Place;
use quorate_lab::model::lang::Marks;
use quorate_lab::model::lang::Lang;
use quorate_lab::model::lang::Text;
use quorate_lab::model::lang::Said;
use quorate_lab::model::lie::Lie;
use quorate_lab::model::lie::Forgery;
use quorate_lab::model::lie::Forge;
use quorate_lab::model::picture::Layout;
use quorate_lab::model::picture::Group;
use quorate_lab::model::picture::Body;
use quorate_lab::model::picture::Places;
use quorate_lab::model::picture::Frame;
use quorate_lab::model::picture::Logs;
use quorate_lab::model::picture::Label;
use quorate_lab::model::picture::Card;
use quorate_lab::model::picture::Row;
use quorate_lab::model::picture::Chip;
use quorate_lab::model::Ballot;
use quorate_lab::model::Cell;
use quorate_lab::model::CellState;
use quorate_lab::model::Expr;
use quorate_lab::model::Figure;
use quorate_lab::model::Fingerprint;
use quorate_lab::model::NodeId;
use quorate_lab::model::NodeSet;
use quorate_lab::model::Index;
use quorate_lab::model::Access;
use quorate_lab::model::Field;
use quorate_lab::model::Gathering;
use quorate_lab::model::Held;
use quorate_lab::model::Inspection;
use quorate_lab::model::Lease;
use quorate_lab::model::Mass;
use quorate_lab::model::Base;
use quorate_lab::model::Entry;
use quorate_lab::model::EntryId;
use quorate_lab::model::Log;
use quorate_lab::model::Term;
use quorate_lab::model::ClientId;
use quorate_lab::model::Command;
use quorate_lab::model::Deed;
use quorate_lab::model::Key;
use quorate_lab::model::Op;
use quorate_lab::model::Outcome;
use quorate_lab::model::RequestId;
use quorate_lab::model::Value;
use quorate_lab::model::Durable;
use quorate_lab::model::Effect;
use quorate_lab::model::Effects;
use quorate_lab::model::InForce;
use quorate_lab::model::Input;
use quorate_lab::model::Message;
use quorate_lab::model::Protocol;
use quorate_lab::model::Setup;
use quorate_lab::model::TimerKind;
use quorate_lab::model::Turn;
use quorate_lab::model::WithLog;
use quorate_lab::model::Quote;
use quorate_lab::model::Phase;
use quorate_lab::model::Rule;
use quorate_lab::model::ChoiceWord;
use quorate_lab::model::Setting;
use quorate_lab::model::SettingGroup;
use quorate_lab::model::SettingKind;
use quorate_lab::model::SettingValue;
use quorate_lab::model::Settings;
use quorate_lab::model::Evidence;
use quorate_lab::model::SignedVote;
use quorate_lab::model::Byzantine;
use quorate_lab::model::Epoch;
use quorate_lab::model::Flaw;
use quorate_lab::model::MeetRule;
use quorate_lab::model::MessageWord;
use quorate_lab::model::PhaseWord;
use quorate_lab::model::RoleWord;
use quorate_lab::model::Source;
use quorate_lab::model::Spec;
use quorate_lab::model::TimerWord;
use quorate_lab::model::Tone;
use quorate_lab::model::Fate;
use quorate_lab::model::PropertyKind;
use quorate_lab::model::Standing;
use quorate_lab::model::Stuck;
use quorate_lab::model::Undecided;
use quorate_lab::model::LocalTime;
use quorate_lab::model::Span;
use quorate_lab::model::SpanRange;
use quorate_lab::model::Time;
use quorate_lab::model::Heeds;
use quorate_lab::model::Latency;
use quorate_lab::model::Site;
use quorate_lab::model::Topology;
use quorate_lab::model::Stored;
use quorate_lab::model::Transaction;
use quorate_lab::model::TransactionStage;
use quorate_lab::model::Path;
use quorate_lab::model::TreeOp;
use quorate_lab::model::Context;
use quorate_lab::model::Version;
use quorate_lab::model::VersionVector;
use quorate_lab::model::PropertyWord;
use quorate_lab::model::Violation;
use quorate_lab::model::Witness;
use quorate_lab::model::Weight;
use quorate_lab::model::Arg;
use quorate_lab::model::ArgKind;
use quorate_lab::model::Fact;
use quorate_lab::model::Milli;
use quorate_lab::model::Notice;
use quorate_lab::model::Packed;
use quorate_lab::model::RuleWord;
use quorate_lab::quorum::spec::Question;
use quorate_lab::quorum::spec::SpecError;
use quorate_lab::quorum::Unanswered;
use quorate_lab::quorum::Meeting;
use quorate_lab::quorum::MinimalProfile;
use quorate_lab::quorum::Part;
use quorate_lab::quorum::Keepers;
use quorate_lab::quorum::Ring;
use quorate_lab::quorum::Stake;
use quorate_lab::quorum::Strategist;
use quorate_lab::quorum::Strategy;
use quorate_lab::quorum::Survival;
use quorate_lab::quorum::Tally;
use quorate_lab::quorum::Thirds;
use quorate_lab::quorum::MustMeet;
use quorate_lab::quorum::PhaseVerdict;
use quorate_lab::quorum::Measure;
use quorate_lab::quorum::NodeCost;
use quorate_lab::quorum::Wish;
use quorate_lab::sim::Change;
use quorate_lab::sim::Way;
use quorate_lab::sim::Asks;
use quorate_lab::sim::Client;
use quorate_lab::sim::ClientPlan;
use quorate_lab::sim::History;
use quorate_lab::sim::Operation;
use quorate_lab::sim::Pace;
use quorate_lab::sim::Clock;
use quorate_lab::sim::Spent;
use quorate_lab::sim::Delay;
use quorate_lab::sim::Executor;
use quorate_lab::sim::Fault;
use quorate_lab::sim::FaultKind;
use quorate_lab::sim::Intervention;
use quorate_lab::sim::Weather;
use quorate_lab::sim::Flight;
use quorate_lab::sim::NodeFrame;
use quorate_lab::sim::Health;
use quorate_lab::sim::Timer;
use quorate_lab::sim::Journey;
use quorate_lab::sim::Journeys;
use quorate_lab::sim::MessageName;
use quorate_lab::sim::Which;
use quorate_lab::sim::Envelope;
use quorate_lab::sim::Gathered;
use quorate_lab::sim::Heard;
use quorate_lab::sim::Nodes;
use quorate_lab::sim::Observer;
use quorate_lab::sim::Network;
use quorate_lab::sim::Plan;
use quorate_lab::sim::Queue;
use quorate_lab::sim::Force;
use quorate_lab::sim::Stream;
use quorate_lab::sim::Detail;
use quorate_lab::sim::Kind;
use quorate_lab::sim::Loss;
use quorate_lab::sim::Record;
use quorate_lab::sim::Vain;
use quorate_lab::sim::Recorder;
use quorate_lab::sim::Sieve;
use quorate_lab::sim::Cluster;
use quorate_lab::sim::Moment;
use quorate_lab::sim::Timeline;
use quorate_lab::sim::Trace;
use quorate_lab::sim::World;
use quorate_lab::sim::Writes;
use quorate_protocols::catalogue::Assumption;
use quorate_protocols::catalogue::Protocols;
use quorate_protocols::catalogue::Problem;
use quorate_protocols::catalogue::Listed;
use quorate_protocols::catalogue::Details;
use quorate_protocols::catalogue::About;
use quorate_protocols::catalogue::Unpromised;
use quorate_protocols::catalogue::Figures;
use quorate_protocols::locking::messages::Acquire;
use quorate_protocols::locking::messages::Release;
use quorate_protocols::locking::messages::Granted;
use quorate_protocols::locking::messages::Released;
use quorate_protocols::locking::messages::Redirect;
use quorate_protocols::locking::messages::Open;
use quorate_protocols::locking::messages::Opened;
use quorate_protocols::locking::messages::Write;
use quorate_protocols::locking::messages::Refused;
use quorate_protocols::locking::Hold;
use quorate_protocols::locking::Section;
use quorate_protocols::locking::Then;
use quorate_protocols::locking::Role;
use quorate_protocols::locking::Storage;
use quorate_protocols::locking::Why;
use quorate_protocols::locking::Crew;
use quorate_protocols::locking::Terms;
use quorate_protocols::locking::Disk;
use quorate_protocols::locking::Put;
use quorate_protocols::locking::Locking;
use quorate_protocols::abd::Query;
use quorate_protocols::abd::Store;
use quorate_protocols::abd::Tagged;
use quorate_protocols::abd::Flaws;
use quorate_protocols::abd::Set;
use quorate_protocols::abd::Config;
use quorate_protocols::abd::Abd;
use quorate_protocols::average::properties::Close;
use quorate_protocols::average::properties::MeanAtRisk;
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
use quorate_protocols::commit::Outcomes;
use quorate_protocols::commit::Poll;
use quorate_protocols::commit::Reached;
use quorate_protocols::commit::Conflict;
use quorate_protocols::commit::Variant;
use quorate_protocols::commit::Deal;
use quorate_protocols::commit::TwoPhase;
use quorate_protocols::commit::ThreePhase;
use quorate_protocols::commit::PaxosCommit;
use quorate_protocols::dynamic_voting::DynamicVoting;
use quorate_protocols::lock_service::properties::TokensRise;
use quorate_protocols::lock_service::LockService;
use quorate_protocols::majority_lock::MajorityLock;
use quorate_protocols::majority_lock::Granting;
use quorate_protocols::multi_paxos::properties::Overtaken;
use quorate_protocols::multi_paxos::Candidate;
use quorate_protocols::multi_paxos::Report;
use quorate_protocols::multi_paxos::Leader;
use quorate_protocols::multi_paxos::Proposal;
use quorate_protocols::multi_paxos::Told;
use quorate_protocols::multi_paxos::Chosen;
use quorate_protocols::multi_paxos::Heartbeat;
use quorate_protocols::multi_paxos::Learn;
use quorate_protocols::multi_paxos::Slots;
use quorate_protocols::multi_paxos::Snapshot;
use quorate_protocols::multi_paxos::MultiPaxos;
use quorate_protocols::multi_paxos::Node;
use quorate_protocols::multi_paxos::Office;
use quorate_protocols::paxos::Paxos;
use quorate_protocols::pbft::Pbft;
use quorate_protocols::primary_backup::properties::AnsweredKept;
use quorate_protocols::primary_backup::properties::LogsConverge;
use quorate_protocols::primary_backup::properties::OnePrimary;
use quorate_protocols::primary_backup::Deposed;
use quorate_protocols::primary_backup::Missing;
use quorate_protocols::primary_backup::Ship;
use quorate_protocols::primary_backup::Shipped;
use quorate_protocols::primary_backup::PrimaryBackup;
use quorate_protocols::raft::PreCandidate;
use quorate_protocols::raft::Follower;
use quorate_protocols::raft::Members;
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
use quorate_protocols::raft::Reads;
use quorate_protocols::raft::Rounds;
use quorate_protocols::raft::Server;
use quorate_protocols::raft::ChangesBy;
use quorate_protocols::raft::ReadsBy;
use quorate_protocols::raft::Transfer;
use quorate_protocols::replicated_commit::properties::OfGroups;
use quorate_protocols::replicated_commit::Ended;
use quorate_protocols::replicated_commit::Inquire;
use quorate_protocols::replicated_commit::Vote;
use quorate_protocols::replicated_commit::ReplicatedCommit;
use quorate_protocols::replicated_commit::Leading;
use quorate_protocols::tendermint::Tendermint;
use quorate_protocols::versions::properties::AgreeAgain;
use quorate_protocols::versions::properties::Converges;
use quorate_protocols::versions::properties::Kept;
use quorate_protocols::versions::properties::VectorsGrow;
use quorate_protocols::versions::Digest;
use quorate_protocols::versions::Get;
use quorate_protocols::versions::Got;
use quorate_protocols::versions::Named;
use quorate_protocols::versions::Purpose;
use quorate_protocols::versions::Conflicts;
use quorate_protocols::versions::VersionStore;
use quorate_protocols::vote::properties::Backed;
use quorate_protocols::vote::Motions;
use quorate_protocols::vote::Ask;
use quorate_protocols::vote::Decision;
use quorate_protocols::zab::properties::GlobalPrimaryOrder;
use quorate_protocols::zab::properties::Integrity;
use quorate_protocols::zab::properties::LocalPrimaryOrder;
use quorate_protocols::zab::properties::PrimaryIntegrity;
use quorate_protocols::zab::properties::TotalOrder;
use quorate_protocols::zab::Summary;
use quorate_protocols::zab::Zxid;
use quorate_protocols::zab::Looking;
use quorate_protocols::zab::FollowerInfo;
use quorate_protocols::zab::Notification;
use quorate_protocols::zab::Packet;
use quorate_protocols::zab::Stance;
use quorate_protocols::zab::Zab;
use quorate::ask::Export;
use quorate::ask::TraceFormat;
use quorate::ask::Job;
use quorate::ask::Wrong;
use quorate::ask::Run;
use quorate::class::Attempt;
use quorate::class::Grades;
use quorate::class::Person;
use quorate::class::Grading;
use quorate::class::Work;
use quorate::compare::Bucket;
use quorate::compare::Deeds;
use quorate::compare::Comparison;
use quorate::course::Exercise;
use quorate::course::Check;
use quorate::course::TestReport;
use quorate::course::Test;
use quorate::draw::Bars;
use quorate::draw::Colour;
use quorate::draw::Letters;
use quorate::draw::Line;
use quorate::draw::Pen;
use quorate::draw::Picture;
use quorate::draw::Seen;
use quorate::draw::Show;
use quorate::draw::Clocks;
use quorate::draw::Drawing;
use quorate::draw::Sight;
use quorate::draw::Target;
use quorate::draw::Thing;
use quorate::draw::Tie;
use quorate::draw::Theme;
use quorate::draw::Flights;
use quorate::draw::Look;
use quorate::history::recording::Reader;
use quorate::history::BadHistory;
use quorate::history::Findings;
use quorate::history::OtherStart;
use quorate::history::Options;
use quorate::history::Format;
use quorate::scenario::Beside;
use quorate::scenario::Fork;
use quorate::scenario::Census;
use quorate::scenario::Bound;
use quorate::scenario::Claim;
use quorate::scenario::Faults;
use quorate::scenario::What;
use quorate::scenario::Where;
use quorate::scenario::Review;
use quorate::scenario::Trouble;
use quorate::scenario::Staging;
use quorate::scenario::View;
use quorate::scenario::Legend;
use quorate::scenario::Recording;
use quorate::scenario::Series;
use quorate::scenario::Handout;
use quorate::scenario::Beat;
use quorate::scenario::Cue;
use quorate::scenario::Goal;
use quorate::scenario::Solution;
use quorate::scenario::Task;
use quorate::scenario::Words;
use quorate::scenario::AsWritten;
use quorate::scenario::Planned;
use quorate::scenario::Scenario;
use quorate::script::sandbox::Interpreter;
use quorate::search::Coverage;
use quorate::search::Finder;
use quorate::search::Search;
use quorate::search::Schedules;
use quorate::search::Shrinker;
use quorate::search::Shrunk;
use quorate::search::Odd;
use quorate::session::Arrange;
use quorate::session::Troubles;
use quorate::session::Starting;
use quorate::session::Edit;
use quorate::session::Touch;
use quorate::session::Lab;
use quorate::session::Side;
use quorate::session::Telling;
use quorate::session::Trial;
use quorate::session::Playback;
use quorate::session::Speed;
use quorate::session::Selection;
use quorate::session::Changed;
use quorate::session::Session;
use quorate::survive::Advice;
use quorate::survive::Member;
use quorate::survive::Imported;
use quorate::survive::Ready;
use quorate::survive::Survey;
use quorate::survive::Attribute;
use quorate::survive::OptionKind;
use quorate::survive::OptionWord;
use quorate::sweep::Axis;
use quorate::sweep::Drawn;
use quorate::sweep::Sample;
use quorate::sweep::Sweep;
use quorate::task::Bar;
use quorate::task::CheckOrder;
use quorate::task::CheckReport;
use quorate::task::CompareOrder;
use quorate::task::CompareReport;
use quorate::task::ExploreOrder;
use quorate::task::ExploreReport;
use quorate::task::Judged;
use quorate::task::FindOrder;
use quorate::task::FindReport;
use quorate::task::Size;
use quorate::task::Best;
use quorate::task::StrategyOrder;
use quorate::task::Turns;
use quorate::task::Repeated;
use quorate::task::SweepOrder;
use quorate::task::SweepReport;
use quorate::task::SweepRow;
use quorate::task::SystemsOrder;
use quorate::task::SystemsReport;
use quorate::task::Varied;
use quorate::task::WhatIfOrder;
use quorate::task::WhatIfReport;
use quorate::task::Order;
use quorate::tell::Cause;
use quorate::tell::Topic;
use quorate::tell::Stop;
use quorate::tell::Tale;
use quorate::view::Arrow;
use quorate::view::Traffic;
use quorate::view::Caption;
use quorate::view::Mood;
use quorate::view::Face;
use quorate::view::Curve;
use quorate::view::Ink;
use quorate::view::Gist;
use quorate::view::HeldCell;
use quorate::view::HeldGroup;
use quorate::view::HeldRow;
use quorate::view::Mark;
use quorate::view::Stretch;
use quorate::view::Known;
use quorate::view::Ordering;
use quorate::view::Lanes;
use quorate::view::Tick;
use quorate::view::LevelLine;
use quorate::view::Levels;
use quorate::view::Explained;
use quorate::view::MemoryCell;
use quorate::view::MemoryOp;
use quorate::view::ClientLane;
use quorate::view::OperationBar;
use quorate::view::OperationLanes;
use quorate::view::OperationState;
use quorate::view::Reign;
use quorate::view::Sought;
use quorate::view::TallyRing;
use quorate::view::Pane;
use quorate::view::WindowMark;
use quorate::view::Asker;
use quorate::view::Labels;
use quorate::view::NodeMark;
use quorate::view::Inset;
use quorate::view::Seat;
use quorate_lab::model::Names as _;
use quorate_lab::model::Lock as _;
use quorate_lab::model::PRIORITY_USUAL as _;
use quorate_lab::quorum::spec::VOTERS_MAX as _;
use quorate_lab::quorum::spec::Row as _;
use quorate_lab::sim::Frame as _;
use quorate_protocols::commit::Layout as _;
use quorate_protocols::dynamic_voting::Config as _;
use quorate_protocols::multi_paxos::Accept as _;
use quorate_protocols::multi_paxos::Accepted as _;
use quorate_protocols::multi_paxos::Nack as _;
use quorate_protocols::multi_paxos::Prepare as _;
use quorate_protocols::multi_paxos::Promise as _;
use quorate_protocols::pbft::Config as _;
use quorate_protocols::raft::Candidate as _;
use quorate_protocols::raft::Config as _;
use quorate_protocols::raft::Leader as _;
use quorate_protocols::raft::Snapshot as _;
use quorate_protocols::raft::Flaws as _;
use quorate_protocols::raft::Office as _;
use quorate_protocols::raft::Set as _;
use quorate_protocols::tendermint::Config as _;
use quorate_protocols::versions::Inquire as _;
use quorate_protocols::zab::Vote as _;
use quorate_protocols::zab::Body as _;
use quorate::class::Problem as _;
use quorate::class::Source as _;
use quorate::course::EXERCISES as _;
use quorate::course::Failure as _;
use quorate::draw::Label as _;
use quorate::draw::Moment as _;
use quorate::draw::Stage as _;
use quorate::scenario::EDITABLE as _;
use quorate::scenario::Question as _;
use quorate::scenario::SITES_MAX as _;
use quorate::scenario::PRIORITY_MAX as _;
use quorate::scenario::NAME_MAX as _;
use quorate::scenario::LIES_MAX as _;
use quorate::scenario::STUDENT_MAX as _;
use quorate::script::sandbox::STALL_SECONDS as _;
use quorate::script::sandbox::STEPS_MAX as _;
use quorate::script::sandbox::MEMORY_MAX as _;
use quorate::script::sandbox::TOTAL_MEMORY_MAX as _;
use quorate::script::sandbox::DEPTH_MAX as _;
use quorate::script::sandbox::TIME_MS_MAX as _;
use quorate::script::ID as _;
use quorate::script::SOURCE_MAX as _;
use quorate::search::Options as _;
use quorate::survive::Cluster as _;
use quorate::survive::Latency as _;
use quorate::survive::System as _;
use quorate::survive::Answer as _;
use quorate::survive::Outcome as _;
use quorate::survive::Loss as _;
use quorate::survive::Step as _;
use quorate::survive::READY as _;
use quorate::survive::Group as _;
use quorate::survive::Row as _;
use quorate::survive::NAME_MAX as _;
use quorate::survive::NODES_MAX as _;
use quorate::survive::RACKS_MAX as _;
use quorate::survive::SITES_MAX as _;
use quorate::survive::STEPS_MAX as _;
use quorate::sweep::Group as _;
use quorate::view::Check as _;
use quorate_lab::model::Forge as _;
use quorate_lab::model::Forgery as _;
use quorate_lab::model::Lie as _;

const fn is<T>(value: T) { std::mem::forget(value) }
fn any<T>() -> T { unreachable!() }

fn _100(a: &[Call], b: Vec<Vec<u32>>, c: Vec<Failure>, d: Option<Limit>) { is::<Checking>(Checking::decided(a, b, c, d)) }
fn _101(a: &Checking) { is::<&[Failure]>(Checking::failures(a)) }
fn _152(a: &dyn Cluster) { is::<NodeSet>(quorate_lab::check::all_left_behind(a)) }
fn _153(a: &dyn Cluster) { is::<NodeSet>(quorate_lab::check::cut_off_at_end(a)) }
fn _154(a: &dyn Cluster) { is::<bool>(quorate_lab::check::ends_without_service(a)) }
fn _155(a: &dyn Cluster, b: &Stuck) { is::<Option<NodeSet>>(quorate_lab::check::left_behind(a, b)) }
fn _156(a: &dyn Cluster) { is::<Option<&Stuck>>(quorate_lab::check::really_stuck(a)) }
fn _157(a: &dyn Cluster, b: &Stuck) { is::<Option<(u32, NodeId)>>(quorate_lab::check::stranded_client(a, b)) }
fn _158() where Blameless: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
const fn _159(a: &'static Spec) { is::<Blameless>(Blameless::new(a)) }
fn _224(a: Monitor, b: NodeSet) { is::<Monitor>(Monitor::with_liars(a, b)) }
fn _229() where NoFork: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
const fn _230(a: &'static Spec) { is::<NoFork>(NoFork::new(a)) }
fn _265() where WellBehaved: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _268<This: Property>(a: &mut This, b: &dyn Nodes, c: &Inspection<'_>, d: &quorate_lab::sim::Step<'_>) { is::<Option<Box<Witness>>>(<This as Property>::observe_inspected(a, b, c, d)) }
fn _269<This: Property>(a: &This) { is::<bool>(<This as Property>::is_of_honest_nodes(a)) }
fn _270<This: Property>(a: &This) { is::<Option<Evidence>>(<This as Property>::evidence(a)) }
fn _486(a: Lie) { match a { Lie::Message { from: a, to: b, kind: c, nth: d, how: e } => { is::<NodeId>(a); is::<NodeId>(b); is::<&'static str>(c); is::<u32>(d); is::<Forgery>(e) } Lie::Answers { from: a } => { is::<NodeId>(a) } _ => {} } }
fn _487() where Lie: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
const fn _488(a: Lie) { is::<NodeId>(Lie::teller(a)) }
fn _489(a: Forgery) { match a { Forgery::Value => {} Forgery::Later => {} Forgery::Earlier => {} _ => {} } }
fn _490() where Forgery: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _491() { is::<&[(&'static str, Forgery)]>(&Forgery::NAMED) }
fn _492(a: Forgery, b: &mut u32, c: u32) { is::<bool>(Forgery::shift(a, b, c)) }
fn _493<This: Forge>(a: &mut This, b: Forgery) { is::<bool>(<This as Forge>::forge(a, b)) }
fn _494() { struct This; impl Forge for This { fn forge(self: &mut This, _: Forgery) -> bool { any() } } }
fn _495(a: Layout) { is::<&Vec<Group>>(&a.groups); is::<&Vec<Label>>(&a.labels); is::<&Vec<(Phase, Text)>>(&a.quorums); is::<&bool>(&a.is_unanimous); is::<&Option<Text>>(&a.epoch); is::<&Logs>(&a.logs); is::<&Option<Phase>>(&a.chosen); is::<&Option<Weight>>(&a.copies); is::<&Vec<String>>(&a.names) }
fn _496() where Layout: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _497(a: usize) { is::<Layout>(Layout::cards(a)) }
fn _498(a: Layout, b: Group) { is::<Layout>(Layout::group(a, b)) }
fn _499(a: Layout, b: &[Label]) { is::<Layout>(Layout::labels(a, b)) }
fn _500(a: Layout, b: Phase, c: Text) { is::<Layout>(Layout::quorum(a, b, c)) }
fn _501(a: Layout) { is::<Layout>(Layout::unanimous(a)) }
fn _502(a: Layout, b: Text) { is::<Layout>(Layout::epoch(a, b)) }
fn _503(a: Layout, b: Logs) { is::<Layout>(Layout::logs(a, b)) }
fn _504(a: Layout, b: Phase) { is::<Layout>(Layout::choosing(a, b)) }
fn _505(a: Layout, b: usize) { is::<Layout>(Layout::completed(a, b)) }
fn _506(a: Layout, b: NodeId, c: NodeId) { is::<Layout>(Layout::with_twin(a, b, c)) }
fn _507(a: &Layout, b: usize, c: Lang) { is::<Option<String>>(Layout::title(a, b, c)) }
fn _508(a: &Layout, b: Lang) { is::<quorate_lab::model::Names>(Layout::names(a, b)) }
fn _509(a: &Layout, b: &Spec) { is::<Option<String>>(Layout::mistake(a, b)) }
fn _510(a: Group) { is::<&NodeSet>(&a.nodes); is::<&Body>(&a.body); is::<&Places>(&a.places); is::<&Option<Text>>(&a.title); is::<&Option<Text>>(&a.name); is::<&Frame>(&a.frame); is::<&&'static [&'static [&'static str]]>(&a.steps) }
fn _511() where Group: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _512(a: NodeSet, b: Body) { is::<Group>(Group::new(a, b)) }
fn _513(a: Group, b: Places) { is::<Group>(Group::placed(a, b)) }
fn _514(a: Group, b: Text) { is::<Group>(Group::titled(a, b)) }
fn _515(a: Group, b: Text) { is::<Group>(Group::named(a, b)) }
fn _516(a: Group, b: Frame) { is::<Group>(Group::framed(a, b)) }
fn _517(a: Group, b: &'static [&'static [&'static str]]) { is::<Group>(Group::stepping(a, b)) }
fn _518(a: Body) { match a { Body::Server => {} Body::Card => {} Body::Client => {} Body::Storage => {} _ => {} } }
fn _519() where Body: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _520(a: Places) { match a { Places::Line => {} Places::Ring => {} Places::Wheel => {} Places::Rows { 0: a } => { is::<Vec<usize>>(a) } Places::Tree => {} _ => {} } }
fn _521() where Places: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _522(a: Frame) { match a { Frame::None => {} Frame::Box => {} Frame::Replicated => {} _ => {} } }
fn _523() where Frame: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _524(a: Logs) { match a { Logs::Epochs => {} Logs::Counters => {} Logs::Hidden => {} _ => {} } }
fn _525() where Logs: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _526(a: Label) { is::<&&'static str>(&a.message); is::<&Text>(&a.text); is::<&Option<(&'static str, u32, &'static str)>>(&a.log) }
fn _527() where Label: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _528(a: &'static str, b: Text) { is::<Label>(Label::new(a, b)) }
const fn _529(a: Label, b: &'static str, c: u32, d: &'static str) { is::<Label>(Label::with_log(a, b, c, d)) }
fn _530(a: &Label, b: &[(&str, ArgKind)]) { is::<Option<&'static str>>(Label::lacks(a, b)) }
fn _531(a: Card) { is::<&Vec<Row>>(&a.rows) }
fn _532() where Card: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _533(a: &mut Card, b: Text, c: impl IntoIterator<Item = Chip>) { Card::row(a, b, c) }
fn _534(a: &mut Card, b: Text, c: Option<Chip>, d: f64) { Card::bar(a, b, c, d) }
fn _535(a: Row) { is::<&Text>(&a.label); is::<&Vec<Chip>>(&a.chips); is::<&Option<f64>>(&a.bar) }
fn _536() where Row: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _537(a: Chip) { is::<&Vec<Arg>>(&a.parts); is::<&Option<Text>>(&a.text); is::<&u32>(&a.epoch); is::<&CellState>(&a.state) }
fn _538() where Chip: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _539(a: impl Into<Arg>) { is::<Chip>(Chip::of(a)) }
fn _540(a: impl Packed) { is::<Chip>(Chip::epoch(a)) }
fn _541(a: Chip, b: impl Into<Arg>) { is::<Chip>(Chip::and(a, b)) }
fn _542(a: Chip, b: Option<&Key>) { is::<Chip>(Chip::keyed(a, b)) }
fn _543(a: Chip, b: Text) { is::<Chip>(Chip::worded(a, b)) }
fn _544(a: Chip, b: impl Packed) { is::<Chip>(Chip::coloured(a, b)) }
fn _545(a: Chip) { is::<Chip>(Chip::pending(a)) }
fn _546(a: Chip) { is::<Chip>(Chip::refused(a)) }
fn _547() where Ballot: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Display + std::fmt::Debug + Forge + From<Term> + Packed {}
fn _614(a: Inspection<'static>) { is::<&u8>(&a.role); is::<&u32>(&a.epoch); is::<&bool>(&a.leads); is::<&bool>(&a.is_polling); is::<&Option<&Log>>(&a.log); is::<&Option<&std::collections::BTreeMap<Index, Entry>>>(&a.beyond); is::<&Index>(&a.commit); is::<&Option<Ballot>>(&a.promised); is::<&Option<(Ballot, Command)>>(&a.accepted); is::<&Option<(Ballot, Command)>>(&a.proposed); is::<&Option<Command>>(&a.decided); is::<&Option<Key>>(&a.waits); is::<&Option<Lease>>(&a.lease); is::<&Option<Access>>(&a.access); is::<&&[Version]>(&a.versions); is::<&&[(NodeId, Version)]>(&a.hints); is::<&u32>(&a.overruled); is::<&Option<i64>>(&a.level); is::<&Option<Mass>>(&a.mass); is::<&&[Transaction]>(&a.transactions); is::<&NodeSet>(&a.group); is::<&NodeSet>(&a.component); is::<&&[Stored]>(&a.stored); is::<&&[Ballot]>(&a.suspected); is::<&&[SignedVote]>(&a.signed); is::<&Option<&(SignedVote, NodeSet)>>(&a.certificate); is::<&Option<&Witness>>(&a.defect) }
fn _627() where Entry: Send + Sync + Forge + Clone + Copy + PartialEq + Eq + std::hash::Hash + std::fmt::Debug + Default + From<Command> {}
fn _653() where Term: Send + Sync + Forge + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + From<Ballot> + std::fmt::Display + std::fmt::Debug + Packed {}
fn _656() where quorate_lab::model::Names: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _657(a: quorate_lab::model::Names, b: &[String]) { is::<quorate_lab::model::Names>(quorate_lab::model::Names::renamed(a, b)) }
fn _658(a: &quorate_lab::model::Names, b: NodeId) { is::<String>(quorate_lab::model::Names::of(a, b)) }
fn _659(a: &quorate_lab::model::Names, b: &str) { is::<String>(quorate_lab::model::Names::apply(a, b)) }
fn _660(a: &str) { is::<_>(quorate_lab::model::Names::ids(a)) }
fn _661(a: &str, b: std::ops::Range<usize>) { is::<bool>(quorate_lab::model::Names::is_word(a, b)) }
fn _665() where Command: Send + Sync + Forge + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug {}
const fn _668(a: Value) { is::<Command>(Command::empty_block(a)) }
fn _673(a: &str) { is::<Option<Key>>(Key::parse(a)) }
fn _676(a: Op) { is::<bool>(Op::is_empty_block(a)) }
fn _688(a: RequestId) { is::<Option<u32>>(RequestId::transaction(a)) }
fn _690() where Value: Send + Sync + Forge + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + serde::Serialize + std::fmt::Display + Packed {}
fn _691() { is::<Value>(Value::LIE) }
const fn _692(a: NodeId, b: bool) { is::<Value>(Value::of_proposer(a, b)) }
const fn _693(a: Value) { is::<u32>(Value::colour(a)) }
fn _694(a: &str) { is::<Option<Value>>(Value::parse(a)) }
fn _713<This: Message>(a: &mut This, b: Forgery) { is::<bool>(<This as Message>::lie(a, b)) }
fn _714<This: Message>(a: &This) { is::<Option<SignedVote>>(<This as Message>::vote(a)) }
fn _716<This: Protocol>(a: &<This as Protocol>::Config) { is::<&'static Spec>(<This as Protocol>::spec_in(a)) }
fn _717<This: Protocol>() { is::<u32>(<This as Protocol>::STEP_COST) }
fn _729<This: Protocol>(a: &mut This, b: &mut Turn<'_, This>) { <This as Protocol>::lead(a, b) }
fn _730<This: Protocol>(a: &mut This, b: &mut Turn<'_, This>) { <This as Protocol>::leave(a, b) }
fn _731<This: Protocol>(a: &mut This, b: &mut Turn<'_, This>) { <This as Protocol>::become_twin(a, b) }
fn _732<This: Protocol>(a: &<This as Protocol>::Config) { is::<Weight>(<This as Protocol>::vouchers(a)) }
fn _738<This: Protocol>(a: &This, b: &<This as Protocol>::Config) { is::<Vec<(String, String, bool)>>(<This as Protocol>::variables(a, b)) }
fn _742<This: Protocol>(a: &<This as Protocol>::Config) { is::<Layout>(<This as Protocol>::layout(a)) }
fn _743<This: Protocol>(a: &This, b: &<This as Protocol>::Config, c: LocalTime, d: &mut Card) { <This as Protocol>::card(a, b, c, d) }
fn _761() where Quote: std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _762(a: &str) { is::<Quote>(Quote::new(a)) }
fn _763(a: &Quote) { is::<&str>(Quote::text(a)) }
const fn _764(a: &Quote, b: u8, c: [u32; 2]) { is::<Fact>(Quote::fact(a, b, c)) }
fn _765(a: &str, b: usize) { is::<String>(Quote::one_line(a, b)) }
fn _768(a: &Rule, b: &[NodeId]) { is::<Rule>(Rule::with_twins(a, b)) }
fn _769(a: &Rule) { is::<usize>(Rule::originals(a)) }
fn _770(a: &Rule) { is::<_>(Rule::twins(a)) }
fn _771(a: &Rule) { is::<NodeSet>(Rule::liars(a)) }
fn _772(a: &Rule, b: NodeId) { is::<NodeId>(Rule::identity(a, b)) }
fn _773(a: &Rule, b: NodeSet) { is::<NodeSet>(Rule::identities(a, b)) }
fn _774(a: &Rule, b: NodeSet, c: NodeId, d: &dyn Fn(NodeId) -> bool) { is::<NodeSet>(Rule::instances(a, b, c, d)) }
fn _775(a: &Rule, b: Topology) { is::<Rule>(Rule::with_topology(a, b)) }
fn _776(a: &Rule) { is::<&Topology>(Rule::topology(a)) }
fn _819(a: &mut Settings, b: &str) { Settings::set_script(a, b) }
fn _820(a: &Settings) { is::<Option<&str>>(Settings::script(a)) }
fn _832(a: Evidence) { is::<&u32>(&a.event); is::<&Vec<(SignedVote, NodeSet)>>(&a.certificates); is::<&Vec<(NodeId, [SignedVote; 2])>>(&a.convicted) }
fn _833() where Evidence: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _834(a: quorate_lab::model::Lock) { match a { quorate_lab::model::Lock::Untouched => {} quorate_lab::model::Lock::Taken => {} quorate_lab::model::Lock::NoneAfter { 0: a } => { is::<Option<u32>>(a) } _ => {} } }
fn _835() where quorate_lab::model::Lock: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _836(a: SignedVote) { is::<&Index>(&a.slot); is::<&u32>(&a.round); is::<&u8>(&a.phase); is::<&Option<Command>>(&a.command); is::<&quorate_lab::model::Lock>(&a.lock) }
fn _837() where SignedVote: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Forge {}
const fn _838(a: Index, b: u32, c: u8, d: Option<Command>) { is::<SignedVote>(SignedVote::new(a, b, c, d)) }
const fn _839(a: SignedVote, b: quorate_lab::model::Lock) { is::<SignedVote>(SignedVote::with(a, b)) }
fn _840(a: &SignedVote) { is::<Option<Value>>(SignedVote::value(a)) }
fn _841(a: &SignedVote, b: &SignedVote) { is::<bool>(SignedVote::joins(a, b)) }
const fn _842(a: &SignedVote) { is::<(Index, u32, u8)>(SignedVote::step(a)) }
fn _843(a: &SignedVote, b: &SignedVote) { is::<bool>(SignedVote::contradicts(a, b)) }
fn _844(a: Byzantine) { is::<&Text>(&a.slot); is::<&Text>(&a.round); is::<&&'static [&'static str]>(&a.passed_on) }
fn _845() where Byzantine: Send + Sync + Clone + Copy + std::fmt::Debug {}
const fn _846(a: Text, b: Text, c: &'static [&'static str]) { is::<Byzantine>(Byzantine::new(a, b, c)) }
fn _864(a: Spec) { is::<&&'static str>(&a.id); is::<&Text>(&a.name); is::<&Text>(&a.summary); is::<&&'static [Source]>(&a.sources); is::<&Epoch>(&a.epoch); is::<&&'static [PhaseWord]>(&a.phases); is::<&&'static [MeetRule]>(&a.must_meet); is::<&&'static [RoleWord]>(&a.roles); is::<&&'static [MessageWord]>(&a.messages); is::<&&'static [RuleWord]>(&a.rules); is::<&&'static [TimerWord]>(&a.timers); is::<&&'static [Setting]>(&a.settings); is::<&&'static [Flaw]>(&a.flaws); is::<&Option<Byzantine>>(&a.byzantine) }
fn _871(a: &Spec, b: &Rule) { is::<bool>(Spec::tolerates(a, b)) }
fn _901(a: Heeds) { is::<&bool>(&a.arbiters); is::<&Option<Phase>>(&a.storing); is::<&bool>(&a.priorities); is::<&bool>(&a.leader) }
fn _902() where Heeds: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _903() { is::<Heeds>(Heeds::NONE) }
const fn _904(a: Heeds) { is::<Heeds>(Heeds::with_arbiters(a)) }
const fn _905(a: Heeds, b: Phase) { is::<Heeds>(Heeds::storing(a, b)) }
const fn _906(a: Heeds) { is::<Heeds>(Heeds::with_priorities(a)) }
const fn _907(a: Heeds) { is::<Heeds>(Heeds::with_leader(a)) }
fn _908(a: Latency) { is::<&[String; 2]>(&a.between); is::<&SpanRange>(&a.delay) }
fn _909() where Latency: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
const fn _910(a: [String; 2], b: SpanRange) { is::<Latency>(Latency::new(a, b)) }
fn _911(a: &Latency, b: &str, c: &str) { is::<bool>(Latency::joins(a, b, c)) }
fn _912() { is::<u16>(quorate_lab::model::PRIORITY_USUAL) }
fn _913(a: Site) { is::<&String>(&a.name); is::<&NodeSet>(&a.nodes) }
fn _914() where Site: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
const fn _915(a: String, b: NodeSet) { is::<Site>(Site::new(a, b)) }
fn _916(a: Topology) { is::<&Vec<Site>>(&a.sites); is::<&Vec<Latency>>(&a.latencies); is::<&NodeSet>(&a.arbiters); is::<&Vec<u16>>(&a.priorities); is::<&Option<NodeId>>(&a.leader); is::<&Vec<(NodeId, Time)>>(&a.stops); is::<&Vec<Lie>>(&a.lies) }
fn _917() where Topology: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _918(a: &Topology, b: NodeId) { is::<Option<&Site>>(Topology::site_of(a, b)) }
fn _919(a: &Topology, b: &Site, c: &Site) { is::<Option<SpanRange>>(Topology::latency(a, b, c)) }
fn _920(a: &Topology, b: NodeId) { is::<u16>(Topology::priority(a, b)) }
fn _921(a: &Topology, b: NodeId, c: Time) { is::<bool>(Topology::is_stop(a, b, c)) }
fn _947() where Version: Send + Sync + Forge + Clone + PartialEq + Eq + std::hash::Hash + std::fmt::Debug {}
fn _980(a: &Fact) { is::<Option<std::rc::Rc<str>>>(Fact::quote(a)) }
fn _994() where Question: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _995(a: &str) { is::<Result<Question, SpecError>>(Question::parse(a)) }
fn _996(a: &Question) { is::<Result<serde_json::Value, Unanswered>>(Question::report(a)) }
fn _997() { is::<usize>(quorate_lab::quorum::spec::VOTERS_MAX) }
fn _1007(a: &serde_json::Value) { is::<Vec<String>>(quorate_lab::quorum::spec::ignored(a)) }
fn _1046(a: &[Stake], b: &[Stake]) { is::<Option<Rule>>(quorate_lab::quorum::small_weights(a, b)) }
fn _1047() where Stake: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + From<u64> + std::ops::Add + std::iter::Sum + std::fmt::Display {}
fn _1048() { is::<Stake>(Stake::MAX) }
const fn _1049(a: u128) { is::<Stake>(Stake::new(a)) }
const fn _1050(a: Stake) { is::<u128>(Stake::get(a)) }
fn _1051(a: &serde_json::Value) { is::<Option<Stake>>(Stake::from_json(a)) }
fn _1052(a: Stake) { is::<serde_json::Value>(Stake::to_json(a)) }
fn _1071(a: Thirds) { is::<&NodeSet>(&a.halt); is::<&Option<NodeSet>>(&a.fork); is::<&Weight>(&a.shared); is::<&bool>(&a.is_exact) }
fn _1072() where Thirds: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1073(a: &Rule, b: &[(Phase, Phase)], c: NodeSet) { is::<Option<[NodeSet; 2]>>(quorate_lab::quorum::fork_sides(a, b, c)) }
fn _1074(a: &Rule, b: &[(Phase, Phase)]) { is::<Thirds>(quorate_lab::quorum::thirds(a, b)) }
fn _1194(a: Gathered) { is::<&NodeId>(&a.by); is::<&Phase>(&a.phase); is::<&u32>(&a.epoch); is::<&NodeSet>(&a.members); is::<&(Weight, Weight)>(&a.votes); is::<&Time>(&a.at); is::<&u32>(&a.event); is::<&Option<(Index, Index)>>(&a.slots); is::<&Option<Value>>(&a.value) }
fn _1195() where Gathered: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1196(a: &Gathered, b: Index) { is::<bool>(Gathered::covers(a, b)) }
fn _1210<This: Nodes>(a: &This) { is::<Option<Vec<Gathered>>>(<This as Nodes>::quorums(a)) }
fn _1211<This: Nodes>(a: &This, b: Index) { is::<Vec<(SignedVote, NodeSet)>>(<This as Nodes>::signed(a, b)) }
fn _1223<This: Observer>(a: &This) { is::<Option<&Evidence>>(<This as Observer>::evidence(a)) }
fn _1234(a: &Plan) { is::<(Span, Span)>(Plan::delay_bounds(a)) }
fn _1317<This: Cluster>(a: &This, b: NodeId) { is::<Card>(<This as Cluster>::card(a, b)) }
fn _1318<This: Cluster>(a: &This, b: NodeId) { is::<Vec<(String, String, bool)>>(<This as Cluster>::variables(a, b)) }
fn _1319<This: Cluster>(a: &This) { is::<Option<&Evidence>>(<This as Cluster>::evidence(a)) }
fn _1320<This: Cluster>(a: &This, b: MessageName, c: Forgery) { is::<bool>(<This as Cluster>::can_forge(a, b, c)) }
fn _1321<This: Cluster>(a: &This) { is::<bool>(<This as Cluster>::is_overgrown(a)) }
fn _1322<This: Cluster>(a: &This) { is::<Vec<Gathered>>(<This as Cluster>::quorums(a)) }
fn _1332(a: &Trace) { is::<&[(Lie, Time)]>(Trace::lies(a)) }
fn _1333(a: &Trace, b: MessageName, c: &Spec) { is::<bool>(Trace::is_lie(a, b, c)) }
fn _1382<P: Listed>(a: Details) { is::<&'static quorate_protocols::catalogue::Entry>(quorate_protocols::catalogue::Entry::unlisted::<P>(a)) }
fn _1387(a: &quorate_protocols::catalogue::Entry, b: &Setup<'_>) { is::<Layout>(quorate_protocols::catalogue::Entry::layout(a, b)) }
fn _1391(a: &quorate_protocols::catalogue::Entry, b: &Plan) { is::<bool>(quorate_protocols::catalogue::Entry::tolerates(a, b)) }
fn _1402(a: Details) { is::<&&'static Spec>(&a.spec); is::<&About>(&a.about); is::<&fn() -> Vec<Box<dyn Property>>>(&a.properties); is::<&fn(&Setup<'_>) -> Goals>(&a.goals); is::<&Option<Figures>>(&a.figures); is::<&Option<Model>>(&a.model); is::<&&'static [Unpromised]>(&a.unpromised); is::<&bool>(&a.fifo); is::<&bool>(&a.takes_logs); is::<&Heeds>(&a.heeds); is::<&&'static [(&'static str, &'static str)]>(&a.scenarios) }
fn _1413() where quorate_protocols::locking::messages::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Acquire> + From<Release> + From<Granted> + From<quorate_protocols::locking::messages::Held> + From<Released> + From<Redirect> + From<Open> + From<Opened> + From<Write> + From<quorate_protocols::locking::messages::Stored> + From<Refused> + Forge + Message {}
fn _1502() where quorate_protocols::abd::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Query> + From<quorate_protocols::abd::Answer> + From<Store> + From<quorate_protocols::abd::Stored> + Forge + Message {}
fn _1511() where Tagged: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Forge {}
fn _1590() where quorate_protocols::average::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<quorate_protocols::average::Value> + From<Push> + Forge + Message {}
fn _1611() where quorate_protocols::caspaxos::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Prepare> + From<Promise> + From<Accept> + From<Accepted> + From<Nack> + Forge + Message {}
fn _1620() where quorate_protocols::caspaxos::State: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Forge {}
fn _1669() where quorate_protocols::commit::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Forge + Message {}
fn _1700() where Deal: Send + Sync + Forge + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Transaction> {}
fn _1704() where quorate_protocols::dynamic_voting::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1705() where DynamicVoting: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1783() where quorate_protocols::multi_paxos::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<quorate_protocols::multi_paxos::Prepare> + From<quorate_protocols::multi_paxos::Promise> + From<quorate_protocols::multi_paxos::Accept> + From<quorate_protocols::multi_paxos::Accepted> + From<quorate_protocols::multi_paxos::Nack> + From<Heartbeat> + From<quorate_protocols::multi_paxos::Heard> + From<Learn> + From<Chosen> + From<Snapshot> + Forge + Message {}
fn _1793() where Slots: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + FromIterator<(Index, Entry)> + Forge {}
fn _1829() where quorate_protocols::paxos::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<quorate_protocols::paxos::Prepare> + From<quorate_protocols::paxos::Promise> + From<quorate_protocols::paxos::Accept> + From<quorate_protocols::paxos::Accepted> + From<quorate_protocols::paxos::Nack> + From<quorate_protocols::paxos::Learn> + Forge + Message {}
fn _1863() where quorate_protocols::pbft::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1864() where Pbft: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1873() where quorate_protocols::primary_backup::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Ship> + From<Shipped> + From<Missing> + From<Deposed> + Forge + Message {}
fn _1933() where Entries: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Forge {}
fn _1941() where quorate_protocols::raft::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<PreVote> + From<PreVoted> + From<RequestVote> + From<Voted> + From<AppendEntries> + From<Appended> + From<Rejected> + From<InstallSnapshot> + From<TimeoutNow> + Forge + Message {}
fn _2004() where quorate_protocols::replicated_commit::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<quorate_protocols::replicated_commit::Prepare> + From<Vote> + From<Ended> + From<Inquire> + Forge + Message {}
fn _2029() where quorate_protocols::tendermint::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _2030() where Tendermint: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _2054() where quorate_protocols::versions::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Get> + From<Got> + From<quorate_protocols::versions::Put> + From<quorate_protocols::versions::Stored> + From<Digest> + From<quorate_protocols::versions::Inquire> + From<Named> + Forge + Message {}
fn _2128() where quorate_protocols::vote::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Ask> + From<quorate_protocols::vote::Answer> + From<Decision> + From<quorate_protocols::vote::Inquire> + Forge + Message {}
fn _2193() where quorate_protocols::zab::Body: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Forge {}
fn _2197() where quorate_protocols::zab::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Notification> + From<FollowerInfo> + From<Packet> + Forge + Message {}
fn _2243(a: &str, b: &str) { is::<Result<Job, Wrong>>(quorate::ask::find(a, b)) }
fn _2245(a: &quorate::history::History, b: &Findings, c: Lang) { is::<serde_json::Value>(quorate::ask::findings(a, b, c)) }
fn _2247(a: &mut Job, b: std::time::Duration) { is::<Result<bool, Wrong>>(Job::advance(a, b)) }
fn _2248(a: &Job) { is::<serde_json::Value>(Job::progress(a)) }
fn _2249(a: Job) { is::<serde_json::Value>(Job::answer(a)) }
fn _2250(a: &str, b: &str) { is::<Result<String, Wrong>>(quorate::ask::link(a, b)) }
fn _2251(a: &str, b: &str) { is::<Result<String, Wrong>>(quorate::ask::render(a, b)) }
fn _2252(a: &str, b: &str) { is::<Result<Job, Wrong>>(quorate::ask::sweep(a, b)) }
fn _2263(a: &str, b: &str) { is::<Result<serde_json::Value, Wrong>>(quorate::ask::survive(a, b)) }
fn _2266(a: Attempt) { is::<&bool>(&a.is_reached); is::<&String>(&a.link) }
fn _2267() where Attempt: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _2268(a: Grades) { is::<&Scenario>(&a.lesson); is::<&quorate::class::Source>(&a.source); is::<&Vec<Person>>(&a.people); is::<&Vec<quorate::class::Problem>>(&a.problems) }
fn _2269() where Grades: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2270(a: &Grades, b: &Person) { is::<Option<usize>>(Grades::points(a, b)) }
fn _2271(a: &Grades, b: Lang) { is::<String>(Grades::csv(a, b)) }
fn _2272(a: Person) { is::<&String>(&a.name); is::<&String>(&a.id); is::<&String>(&a.signed); is::<&bool>(&a.is_graded); is::<&Vec<Option<Attempt>>>(&a.attempts); is::<&Vec<Option<usize>>>(&a.answers); is::<&Option<usize>>(&a.group) }
fn _2273() where Person: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2274(a: &Person) { is::<_>(Person::reached(a)) }
fn _2275(a: quorate::class::Problem) { is::<&usize>(&a.line); is::<&String>(&a.name); is::<&usize>(&a.person); is::<&Words>(&a.why) }
fn _2276() where quorate::class::Problem: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2277(a: quorate::class::Source) { match a { quorate::class::Source::Given => {} quorate::class::Source::Edition => {} quorate::class::Source::Links => {} _ => {} } }
fn _2278() where quorate::class::Source: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2279() where Grading: Send + Sync {}
fn _2280(a: Scenario, b: &str, c: &str) { is::<Result<Grading, Words>>(Grading::new(a, b, c)) }
fn _2281(a: Grading) { is::<Grading>(Grading::or_by_their_lesson(a)) }
const fn _2282(a: &Grading) { is::<&Scenario>(Grading::lesson(a)) }
fn _2283(a: &Grading) { is::<f64>(Grading::progress(a)) }
fn _2284(a: &mut Grading) { is::<bool>(Grading::advance(a)) }
fn _2285(a: Grading) { is::<Grades>(Grading::finish(a)) }
fn _2286(a: &str) { is::<bool>(quorate::class::is_class_list(a)) }
fn _2287() where Work: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize {}
fn _2288(a: &Scenario) { is::<Work>(Work::new(a)) }
fn _2289(a: &Scenario) { is::<String>(Work::key(a)) }
fn _2290(a: &mut Work, b: usize, c: Option<usize>) { Work::answer(a, b, c) }
fn _2291(a: &mut Work, b: &Scenario, c: usize, d: &Scenario, e: bool) { Work::attempt(a, b, c, d, e) }
fn _2292(a: &mut Work, b: &Work) { Work::merge(a, b) }
fn _2293(a: &Work, b: usize) { is::<bool>(Work::is_done(a, b)) }
fn _2294(a: &Work, b: usize) { is::<bool>(Work::is_skipped(a, b)) }
fn _2295(a: &Work, b: &Scenario) { is::<f64>(Work::score(a, b)) }
fn _2296(a: &Work, b: &Scenario) { is::<String>(Work::link(a, b)) }
fn _2297(a: &str, b: &Scenario) { is::<Option<Work>>(Work::from_link(a, b)) }
fn _2298(a: &Work) { is::<String>(Work::packed(a)) }
fn _2299(a: &Work, b: usize) { is::<String>(Work::packed_within(a, b)) }
fn _2300(a: &str) { is::<Option<Work>>(Work::unpacked(a)) }
fn _2328() { is::<&[Exercise]>(quorate::course::EXERCISES) }
fn _2329(a: Exercise) { is::<&&'static str>(&a.id); is::<&Text>(&a.title); is::<&Text>(&a.task) }
fn _2330() where Exercise: Send + Sync + std::fmt::Debug + PartialEq {}
fn _2331(a: &Exercise, b: Lang) { is::<Scenario>(Exercise::skeleton(a, b)) }
fn _2332(a: &Exercise, b: Lang) { is::<Scenario>(Exercise::solution(a, b)) }
fn _2333(a: Check) { is::<&Words>(&a.name); is::<&Option<bool>>(&a.passed) }
fn _2334() where Check: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2335(a: quorate::course::Failure) { is::<&Words>(&a.sentence); is::<&String>(&a.document); is::<&Option<String>>(&a.property); is::<&u64>(&a.at_us) }
fn _2336() where quorate::course::Failure: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2337(a: TestReport) { is::<&Vec<Check>>(&a.checks); is::<&u32>(&a.tried); is::<&u32>(&a.total); is::<&bool>(&a.is_shrinking); is::<&Option<quorate::course::Failure>>(&a.failure) }
fn _2338() where TestReport: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize {}
fn _2339(a: &Scenario) { is::<Test>(Test::new(a)) }
fn _2340(a: &mut Test) { is::<bool>(Test::advance(a)) }
fn _2341(a: &Test) { is::<TestReport>(Test::report(a)) }
fn _2342(a: &str) { is::<Option<&'static Exercise>>(quorate::course::exercise_of(a)) }
fn _2343(a: &str, b: Lang) { is::<Result<Scenario, quorate::scenario::Refusal>>(quorate::course::scenario_of(a, b)) }
fn _2344(a: Lang) { is::<Scenario>(quorate::course::example(a)) }
fn _2351(a: &Lanes, b: NodeId, c: &str, d: u8) { is::<Vec<quorate::draw::Shape>>(quorate::draw::named(a, b, c, d)) }
fn _2397(a: &Picture, b: &Seen<'_>, c: quorate::view::History, d: View) { is::<String>(Picture::draw_as(a, b, c, d)) }
fn _2412(a: Clocks) { match a { Clocks::None => {} Clocks::Lamport => {} Clocks::Vector => {} _ => {} } }
fn _2413() where Clocks: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2414(a: Drawing) { is::<&f64>(&a.zoom); is::<&Vec<quorate::draw::Shape>>(&a.under); is::<&Vec<Thing>>(&a.things); is::<&Vec<quorate::draw::Shape>>(&a.over); is::<&Vec<String>>(&a.spoken) }
fn _2415() where Drawing: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2416(a: Sight<'static>) { is::<&&Layout>(&a.layout); is::<&&dyn Cluster>(&a.run); is::<&&quorate_lab::sim::Frame>(&a.frame); is::<&Lang>(&a.lang); is::<&(f64, f64)>(&a.size); is::<&f64>(&a.zoom); is::<&View>(&a.view); is::<&bool>(&a.is_told); is::<&NodeSet>(&a.shown); is::<&Option<usize>>(&a.violation); is::<&Option<MessageName>>(&a.message); is::<&NodeSet>(&a.down); is::<&bool>(&a.has_steppers); is::<&Clocks>(&a.clocks); is::<&Option<quorate::draw::Moment>>(&a.step) }
fn _2417() where Sight<'static>: Clone + Copy {}
fn _2418(a: &Layout, b: &dyn Cluster, c: &quorate_lab::sim::Frame, d: Lang, e: (f64, f64)) { is::<Sight<'_>>(<Sight<'_>>::new(a, b, c, d, e)) }
fn _2419() where quorate::draw::Stage: Send + Sync + Default {}
fn _2420(a: &mut quorate::draw::Stage, b: &Sight<'_>) { is::<bool>(quorate::draw::Stage::set(a, b)) }
const fn _2421(a: &quorate::draw::Stage) { is::<&Drawing>(quorate::draw::Stage::drawing(a)) }
fn _2422(a: &quorate::draw::Stage, b: &mut impl Pen, c: &Sight<'_>, d: bool) { quorate::draw::Stage::paint(a, b, c, d) }
fn _2423(a: &quorate::draw::Stage, b: &Sight<'_>) { is::<quorate::draw::Shape>(quorate::draw::Stage::still(a, b)) }
fn _2424(a: &quorate::draw::Stage, b: &Sight<'_>, c: bool, d: (f64, f64)) { is::<Option<Target>>(quorate::draw::Stage::at(a, b, c, d)) }
fn _2425(a: &quorate::draw::Stage, b: &Sight<'_>, c: Target) { is::<Option<[f64; 4]>>(quorate::draw::Stage::area(a, b, c)) }
fn _2426(a: &quorate::draw::Stage, b: (f64, f64)) { is::<Option<Target>>(quorate::draw::Stage::under(a, b)) }
fn _2427(a: &quorate::draw::Stage, b: NodeId) { is::<(f64, f64)>(quorate::draw::Stage::centre(a, b)) }
fn _2428(a: &quorate::draw::Stage, b: (f64, f64), c: (f64, f64)) { is::<NodeSet>(quorate::draw::Stage::beside(a, b, c)) }
fn _2429(a: &quorate::draw::Stage) { is::<Vec<NodeSet>>(quorate::draw::Stage::sides(a)) }
fn _2430(a: Target) { match a { Target::Node { 0: a } => { is::<NodeId>(a) } Target::Client { 0: a } => { is::<ClientId>(a) } Target::Link { 0: a, 1: b } => { is::<NodeId>(a); is::<NodeId>(b) } Target::Wall => {} Target::Message { 0: a } => { is::<MessageName>(a) } Target::Votes { 0: a, 1: b } => { is::<NodeId>(a); is::<bool>(b) } Target::Step { 0: a } => { is::<quorate::draw::Moment>(a) } Target::Site { 0: a } => { is::<usize>(a) } Target::Trunk { 0: a, 1: b } => { is::<usize>(a); is::<usize>(b) } _ => {} } }
fn _2431() where Target: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2432(a: Thing) { is::<&Target>(&a.target); is::<&String>(&a.name); is::<&quorate::draw::Shape>(&a.shape) }
fn _2433() where Thing: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2434(a: Tie) { is::<&std::ops::Range<usize>>(&a.range); is::<&String>(&a.key); is::<&u8>(&a.hue) }
fn _2435() where Tie: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2436(a: &str, b: &Sight<'_>) { is::<Vec<Tie>>(quorate::draw::tied(a, b)) }
fn _2458(a: Findings) { is::<&Checked>(&a.checked); is::<&Vec<Failure>>(&a.failures); is::<&Option<OtherStart>>(&a.other_start) }
fn _2460(a: OtherStart) { is::<&&'static str>(&a.initial); is::<&Option<u32>>(&a.stuck) }
fn _2461() where OtherStart: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2462(a: Options) { is::<&Option<Format>>(&a.format) }
fn _2463() where Options: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2464() { is::<Vec<&'static str>>(Options::models()) }
fn _2465(a: Options, b: &str) { is::<Option<Options>>(Options::with_model(a, b)) }
fn _2466(a: Options, b: &str) { is::<Options>(Options::with_initial(a, b)) }
fn _2473() { is::<&[&'static str]>(&Format::NAMES) }
fn _2478(a: &quorate::history::History) { is::<Budget>(quorate::history::History::budget(a)) }
fn _2479(a: &quorate::history::History, b: Budget) { is::<Findings>(quorate::history::History::examine(a, b)) }
fn _2480(a: &quorate::history::History, b: Checked, c: &Checking, d: Budget) { is::<Findings>(quorate::history::History::findings(a, b, c, d)) }
fn _2481(a: &quorate::history::History) { is::<Option<String>>(quorate::history::History::initial(a)) }
fn _2482(a: &quorate::history::History, b: &Findings, c: &dyn Names, d: Lang) { is::<Option<String>>(quorate::history::History::explanation(a, b, c, d)) }
fn _2483(a: &quorate::history::History, b: &Findings, c: Lang) { is::<Option<String>>(quorate::history::History::assumed(a, b, c)) }
fn _2484(a: &quorate::history::History, b: &Failure) { is::<Option<u32>>(quorate::history::History::writer(a, b)) }
const fn _2486(a: &quorate::history::History) { is::<&'static str>(quorate::history::History::format_name(a)) }
const fn _2487(a: &quorate::history::History) { is::<(&'static str, Text)>(quorate::history::History::model_names(a)) }
fn _2491(a: &[u8], b: &Options) { is::<Result<quorate::history::History, BadHistory>>(quorate::history::read_with(a, b)) }
fn _2519(a: &Claim, b: &Spec, c: &[Site]) { is::<Words>(Claim::text_at(a, b, c)) }
fn _2548() { is::<&[&str]>(quorate::scenario::EDITABLE) }
fn _2575(a: Staging) { is::<&View>(&a.view); is::<&bool>(&a.is_poster); is::<&Words>(&a.why) }
fn _2576() where Staging: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2577(a: View) { match a { View::Scene => {} View::Sequence => {} View::Quorums => {} _ => {} } }
fn _2578() where View: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2579() { is::<&[(&'static str, View)]>(&View::NAMED) }
fn _2593(a: Handout) { is::<&bool>(&a.varies); is::<&NodeSet>(&a.renames); is::<&String>(&a.student) }
fn _2594() where Handout: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2612(a: &quorate::scenario::Question, b: usize) { is::<bool>(quorate::scenario::Question::is_right(a, b)) }
fn _2633() where AsWritten: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq {}
fn _2636(a: Scenario) { is::<&String>(&a.id); is::<&Words>(&a.title); is::<&Words>(&a.text); is::<&&'static quorate_protocols::catalogue::Entry>(&a.entry); is::<&Vec<u8>>(&a.weights); is::<&Vec<String>>(&a.names); is::<&Vec<NodeId>>(&a.twins); is::<&Vec<Lie>>(&a.lies); is::<&Vec<Site>>(&a.sites); is::<&Vec<Latency>>(&a.latencies); is::<&NodeSet>(&a.arbiters); is::<&Vec<u16>>(&a.priorities); is::<&Option<NodeId>>(&a.leader); is::<&Vec<(NodeId, Time)>>(&a.stops); is::<&Vec<(NodeId, Time)>>(&a.fork_stops); is::<&Option<std::sync::Arc<serde_json::Value>>>(&a.cluster); is::<&Vec<u32>>(&a.thresholds); is::<&Option<quorate::scenario::Quorums>>(&a.quorums); is::<&AsWritten>(&a.as_written); is::<&Settings>(&a.settings); is::<&u64>(&a.seed); is::<&Span>(&a.duration); is::<&Time>(&a.start); is::<&Network>(&a.network); is::<&Delay>(&a.disk); is::<&Vec<Clock>>(&a.clocks); is::<&Vec<Vec<Term>>>(&a.logs); is::<&bool>(&a.timers_by_hand); is::<&Vec<ClientPlan>>(&a.clients); is::<&Vec<Planned>>(&a.faults); is::<&Vec<Change>>(&a.changes); is::<&Vec<Intervention>>(&a.interventions); is::<&Vec<Claim>>(&a.claims); is::<&Option<Box<Beside>>>(&a.beside); is::<&Vec<Beat>>(&a.story); is::<&Vec<Staging>>(&a.stagings); is::<&Option<Box<Series>>>(&a.sweep); is::<&String>(&a.next); is::<&Option<Handout>>(&a.handout); is::<&Option<std::sync::Arc<Recording>>>(&a.recording) }
fn _2639(a: &Scenario, b: NodeId, c: &str) { is::<Result<Scenario, quorate::scenario::Refusal>>(Scenario::with_name(a, b, c)) }
fn _2653(a: &Scenario) { is::<usize>(Scenario::instances(a)) }
fn _2654(a: &Scenario, b: NodeId) { is::<Option<NodeId>>(Scenario::twin(a, b)) }
fn _2655(a: &Scenario, b: NodeId) { is::<bool>(Scenario::can_get_twin(a, b)) }
fn _2656(a: &Scenario, b: NodeId) { is::<bool>(Scenario::is_liar(a, b)) }
fn _2657(a: &Scenario, b: Lie) { is::<bool>(Scenario::can_tell(a, b)) }
fn _2658(a: &Scenario) { is::<Thirds>(Scenario::thirds(a)) }
fn _2659(a: &Scenario, b: NodeSet) { is::<Option<[NodeSet; 2]>>(Scenario::fork_sides(a, b)) }
fn _2660(a: &Scenario, b: &Thirds) { is::<Option<NodeSet>>(Scenario::forkers(a, b)) }
fn _2661(a: &Scenario, b: NodeSet) { is::<bool>(Scenario::has_room_for(a, b)) }
fn _2662(a: &Scenario, b: NodeSet) { is::<Scenario>(Scenario::with_liars(a, b)) }
fn _2664(a: &Scenario) { is::<Layout>(Scenario::layout(a)) }
fn _2665(a: &Scenario, b: Lang) { is::<quorate_lab::model::Names>(Scenario::names(a, b)) }
fn _2666(a: &Scenario, b: usize) { is::<Option<&Staging>>(Scenario::staging(a, b)) }
fn _2667(a: &Scenario) { is::<Option<&str>>(Scenario::script(a)) }
fn _2668(a: &Scenario) { is::<bool>(Scenario::has_script(a)) }
fn _2669(a: &Scenario) { is::<Vec<&'static quorate_protocols::catalogue::Entry>>(Scenario::comparable(a)) }
fn _2670(a: &str) { is::<Result<Scenario, quorate::scenario::Refusal>>(Scenario::of_script(a)) }
fn _2671(a: &Scenario, b: &str) { is::<Result<Scenario, quorate::scenario::Refusal>>(Scenario::with_script(a, b)) }
fn _2672(a: &Scenario, b: &str) { is::<Option<&Site>>(Scenario::site(a, b)) }
fn _2673(a: &Scenario, b: &Fault) { is::<bool>(Scenario::is_stop(a, b)) }
fn _2674(a: &Scenario, b: usize) { is::<std::ops::Range<usize>>(Scenario::together(a, b)) }
fn _2675(a: &Scenario, b: bool) { is::<Scenario>(Scenario::handed_out(a, b)) }
fn _2676(a: &Scenario, b: &str) { is::<Scenario>(Scenario::signed(a, b)) }
fn _2677(a: &Scenario) { is::<bool>(Scenario::has_tasks(a)) }
fn _2685(a: &Scenario) { is::<Option<quorate::scenario::Refusal>>(Scenario::invalid_solution(a)) }
fn _2689(a: &Scenario) { is::<_>(Scenario::questions(a)) }
fn _2707() { is::<usize>(quorate::scenario::SITES_MAX) }
fn _2708() { is::<u16>(quorate::scenario::PRIORITY_MAX) }
fn _2712() { is::<usize>(quorate::scenario::NAME_MAX) }
fn _2721() { is::<usize>(quorate::scenario::LIES_MAX) }
fn _2734() { is::<usize>(quorate::scenario::STUDENT_MAX) }
fn _2750<This: Interpreter>(a: &This, b: &str, c: &str, d: &str, e: &[u32]) { is::<Result<u32, String>>(<This as Interpreter>::open(a, b, c, d, e)) }
fn _2751<This: Interpreter>(a: &This, b: u32, c: &str) { is::<Result<String, String>>(<This as Interpreter>::call(a, b, c)) }
fn _2752<This: Interpreter>(a: &This, b: u32) { is::<usize>(<This as Interpreter>::bytes(a, b)) }
fn _2753<This: Interpreter>(a: &This, b: u32) { <This as Interpreter>::close(a, b) }
fn _2754() { struct This; impl Interpreter for This { fn open(self: &This, _: &str, _: &str, _: &str, _: &[u32]) -> Result<u32, String> { any() } fn call(self: &This, _: u32, _: &str) -> Result<String, String> { any() } fn bytes(self: &This, _: u32) -> usize { any() } fn close(self: &This, _: u32) { any() } } }
fn _2755(a: impl Interpreter + 'static) { quorate::script::sandbox::install(a) }
fn _2756() { is::<u32>(quorate::script::sandbox::STALL_SECONDS) }
fn _2757(a: fn()) { quorate::script::sandbox::on_stall(a) }
fn _2758() { is::<u32>(quorate::script::sandbox::STEPS_MAX) }
fn _2759() { is::<usize>(quorate::script::sandbox::MEMORY_MAX) }
fn _2760() { is::<usize>(quorate::script::sandbox::TOTAL_MEMORY_MAX) }
fn _2761() { is::<u32>(quorate::script::sandbox::DEPTH_MAX) }
fn _2762() { is::<u32>(quorate::script::sandbox::TIME_MS_MAX) }
fn _2763() { is::<bool>(quorate::script::sandbox::is_ready()) }
fn _2764(a: &dyn Cluster) { is::<Option<(u32, &Violation)>>(quorate::script::defect(a)) }
fn _2765(a: &dyn Cluster, b: usize) { is::<Option<u32>>(quorate::script::line_of(a, b)) }
fn _2766(a: &Fact) { is::<Option<u32>>(quorate::script::line_of_message(a)) }
fn _2767() { is::<&str>(quorate::script::ID) }
fn _2768() { is::<usize>(quorate::script::SOURCE_MAX) }
fn _2813(a: Arrange) { match a { Arrange::Put { 0: a, 1: b } => { is::<NodeSet>(a); is::<String>(b) } Arrange::Rename { 0: a, 1: b } => { is::<String>(a); is::<String>(b) } Arrange::Remove { 0: a } => { is::<String>(a) } Arrange::Latency { 0: a, 1: b } => { is::<[String; 2]>(a); is::<Option<Span>>(b) } Arrange::Arbiter { 0: a, 1: b } => { is::<NodeId>(a); is::<bool>(b) } Arrange::Priority { 0: a, 1: b } => { is::<NodeId>(a); is::<u16>(b) } Arrange::Leader { 0: a } => { is::<Option<NodeId>>(a) } Arrange::Twin { 0: a } => { is::<NodeId>(a) } Arrange::Honest => {} Arrange::Tell { 0: a } => { is::<Lie>(a) } Arrange::Retract { 0: a } => { is::<Lie>(a) } _ => {} } }
fn _2814() where Arrange: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2823() { is::<Span>(Edit::FOR_GOOD) }
const fn _2829(a: &Lab) { is::<&std::rc::Rc<Layout>>(Lab::layout(a)) }
fn _2854(a: &mut Session, b: NodeId, c: &str) { is::<Result<(), quorate::scenario::Refusal>>(Session::rename(a, b, c)) }
fn _2855(a: &Session) { is::<bool>(Session::may_rename(a)) }
fn _2856(a: &Session, b: &str) { is::<bool>(Session::may_edit(a, b)) }
fn _2857(a: &Session, b: NodeSet, c: NodeSet) { is::<Vec<Edit>>(Session::mending(a, b, c)) }
fn _2858(a: &Session) { is::<Vec<Edit>>(Session::healing(a)) }
fn _2859(a: &Session, b: NodeSet) { is::<Vec<Edit>>(Session::splitting(a, b)) }
fn _2860(a: &mut Session, b: &Arrange) { is::<Result<(), quorate::scenario::Refusal>>(Session::arrange(a, b)) }
fn _2861(a: &mut Session, b: NodeId) { Session::stop_cleanly(a, b) }
fn _2862(a: &Session, b: Lang) { is::<String>(Session::new_site(a, b)) }
fn _2863(a: &Session) { is::<Option<Result<quorate::survive::Cluster, quorate::scenario::Refusal>>>(Session::cluster(a)) }
fn _2864(a: &mut Session, b: &quorate::survive::Cluster) { is::<Result<(), quorate::scenario::Refusal>>(Session::set_cluster(a, b)) }
fn _2873(a: &mut Session, b: usize, c: &Intervention, d: i64, e: bool, f: u32) { Session::move_intervention(a, b, c, d, e, f) }
fn _2874(a: &mut Session, b: &str) { is::<Result<(), quorate::scenario::Refusal>>(Session::set_script(a, b)) }
const fn _2896(a: &Session) { is::<Option<Topic>>(Session::question(a)) }
fn _2909(a: &Session) { is::<bool>(Session::is_large(a)) }
fn _2914(a: Advice) { is::<&Words>(&a.text); is::<&quorate::survive::Cluster>(&a.cluster) }
fn _2915() where Advice: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2916(a: quorate::survive::Cluster) { is::<&quorate::survive::System>(&a.system); is::<&Vec<Member>>(&a.nodes); is::<&Vec<String>>(&a.sites); is::<&Vec<quorate::survive::Latency>>(&a.latencies); is::<&serde_json::Map<String, serde_json::Value>>(&a.options) }
fn _2917() where quorate::survive::Cluster: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2918(a: &quorate::survive::Cluster, b: &[quorate::survive::Step], c: Option<usize>) { is::<Result<Scenario, Words>>(quorate::survive::Cluster::run(a, b, c)) }
fn _2919(a: &quorate::survive::Cluster, b: Option<&Words>) { is::<Scenario>(quorate::survive::Cluster::opening(a, b)) }
fn _2920(a: &quorate::survive::Cluster, b: &Scenario, c: &[quorate::survive::Row]) { is::<Option<usize>>(quorate::survive::Cluster::shown(a, b, c)) }
fn _2921(a: &quorate::survive::Cluster, b: &Scenario, c: &quorate::survive::Row) { is::<bool>(quorate::survive::Cluster::shows(a, b, c)) }
fn _2922(a: &quorate::survive::Cluster) { is::<Result<(), quorate::scenario::Refusal>>(quorate::survive::Cluster::check(a)) }
fn _2923(a: quorate::survive::System, b: Vec<Member>) { is::<quorate::survive::Cluster>(quorate::survive::Cluster::new(a, b)) }
fn _2924(a: &str) { is::<Result<quorate::survive::Cluster, quorate::scenario::Refusal>>(quorate::survive::Cluster::from_json(a)) }
fn _2925(a: &serde_json::Value) { is::<Result<quorate::survive::Cluster, quorate::scenario::Refusal>>(quorate::survive::Cluster::from_value(a)) }
fn _2926(a: &quorate::survive::Cluster) { is::<serde_json::Value>(quorate::survive::Cluster::to_value(a)) }
fn _2927(a: &quorate::survive::Cluster, b: quorate::survive::System) { is::<quorate::survive::Cluster>(quorate::survive::Cluster::with_system(a, b)) }
fn _2928(a: &quorate::survive::Cluster, b: Option<usize>) { is::<quorate::survive::Cluster>(quorate::survive::Cluster::add(a, b)) }
fn _2929(a: &quorate::survive::Cluster, b: &[quorate::survive::Step]) { is::<quorate::survive::Outcome>(quorate::survive::Cluster::after(a, b)) }
fn _2930(a: &quorate::survive::Cluster, b: &str) { is::<Result<quorate::survive::Loss, quorate::scenario::Refusal>>(quorate::survive::Cluster::loss(a, b)) }
fn _2931(a: &mut quorate::survive::Cluster, b: usize, c: &str) { quorate::survive::Cluster::put(a, b, c) }
fn _2932(a: &mut quorate::survive::Cluster, b: usize, c: Option<u64>) { quorate::survive::Cluster::group(a, b, c) }
fn _2933(a: &mut quorate::survive::Cluster, b: usize, c: Option<Attribute>) { quorate::survive::Cluster::appoint(a, b, c) }
fn _2934(a: &quorate::survive::Cluster) { is::<Survey>(quorate::survive::Cluster::survey(a)) }
fn _2935(a: quorate::survive::Latency) { is::<&[usize; 2]>(&a.between); is::<&Span>(&a.delay) }
fn _2936() where quorate::survive::Latency: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2937(a: Member) { is::<&String>(&a.name); is::<&Option<usize>>(&a.site); is::<&Stake>(&a.votes); is::<&bool>(&a.arbiter); is::<&bool>(&a.learner); is::<&bool>(&a.started); is::<&f64>(&a.priority); is::<&Option<u64>>(&a.group); is::<&String>(&a.rack); is::<&Option<u64>>(&a.id) }
fn _2938() where Member: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2939(a: impl Into<String>) { is::<Member>(Member::new(a)) }
fn _2940(a: quorate::survive::System) { match a { quorate::survive::System::Etcd => {} quorate::survive::System::ZooKeeper => {} quorate::survive::System::MongoDb => {} quorate::survive::System::Galera => {} quorate::survive::System::Corosync => {} quorate::survive::System::Cassandra => {} quorate::survive::System::CometBft => {} _ => {} } }
fn _2941() where quorate::survive::System: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2942() { is::<&[quorate::survive::System]>(quorate::survive::System::ALL) }
const fn _2943(a: quorate::survive::System) { is::<&'static str>(quorate::survive::System::id(a)) }
const fn _2944(a: quorate::survive::System) { is::<&'static str>(quorate::survive::System::name(a)) }
const fn _2945(a: quorate::survive::System, b: Attribute) { is::<bool>(quorate::survive::System::has(a, b)) }
const fn _2946(a: quorate::survive::System) { is::<&'static [OptionWord]>(quorate::survive::System::options(a)) }
const fn _2947(a: quorate::survive::System) { is::<usize>(quorate::survive::System::nodes_max(a)) }
const fn _2948(a: quorate::survive::System) { is::<Stake>(quorate::survive::System::votes_max(a)) }
fn _2949(a: quorate::survive::Answer) { match a { quorate::survive::Answer::Yes => {} quorate::survive::Answer::No => {} quorate::survive::Answer::Depends => {} quorate::survive::Answer::NotApplicable => {} _ => {} } }
fn _2950() where quorate::survive::Answer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2951(a: quorate::survive::Outcome) { is::<&quorate::survive::Answer>(&a.elects); is::<&quorate::survive::Answer>(&a.reads); is::<&quorate::survive::Answer>(&a.writes) }
fn _2952() where quorate::survive::Outcome: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2953(a: Imported) { is::<&quorate::survive::Cluster>(&a.cluster); is::<&Vec<Words>>(&a.notes) }
fn _2954() where Imported: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2955(a: &str) { is::<Result<Imported, quorate::scenario::Refusal>>(quorate::survive::import(a)) }
fn _2956(a: &str) { is::<bool>(quorate::survive::is_cluster(a)) }
fn _2957(a: &str) { is::<Result<Option<(Scenario, Option<Time>)>, quorate::scenario::Refusal>>(quorate::survive::from_address(a)) }
fn _2958(a: &str) { is::<Result<Scenario, quorate::scenario::Refusal>>(quorate::survive::from_json(a)) }
fn _2959(a: quorate::survive::Loss) { match a { quorate::survive::Loss::Node { 0: a } => { is::<usize>(a) } quorate::survive::Loss::Site { 0: a } => { is::<usize>(a) } quorate::survive::Loss::Link { 0: a, 1: b } => { is::<usize>(a); is::<usize>(b) } _ => {} } }
fn _2960() where quorate::survive::Loss: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2961(a: quorate::survive::Step) { is::<&Vec<quorate::survive::Loss>>(&a.losses); is::<&bool>(&a.clean) }
fn _2962() where quorate::survive::Step: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
const fn _2963(a: Vec<quorate::survive::Loss>) { is::<quorate::survive::Step>(quorate::survive::Step::lose(a)) }
const fn _2964(a: Vec<quorate::survive::Loss>) { is::<quorate::survive::Step>(quorate::survive::Step::stop(a)) }
fn _2965() { is::<&[Ready]>(quorate::survive::READY) }
fn _2966(a: Ready) { is::<&&'static str>(&a.id); is::<&Text>(&a.name); is::<&&'static str>(&a.document) }
fn _2967() where Ready: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2968(a: &str, b: &str) { is::<Result<serde_json::Value, quorate::scenario::Refusal>>(quorate::survive::answer(a, b)) }
fn _2969(a: &Scenario) { is::<Time>(quorate::survive::best_moment(a)) }
fn _2970(a: &dyn Cluster) { is::<Option<Words>>(quorate::survive::figures(a)) }
fn _2971(a: &Scenario) { is::<Time>(quorate::survive::settled(a)) }
fn _2972(a: quorate::survive::Group) { match a { quorate::survive::Group::Nodes => {} quorate::survive::Group::Sites => {} quorate::survive::Group::Links => {} quorate::survive::Group::Pairs => {} quorate::survive::Group::Order => {} _ => {} } }
fn _2973() where quorate::survive::Group: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
const fn _2974(a: quorate::survive::Group) { is::<Text>(quorate::survive::Group::name(a)) }
fn _2975(a: quorate::survive::Row) { is::<&quorate::survive::Group>(&a.group); is::<&Words>(&a.lost); is::<&Vec<quorate::survive::Step>>(&a.steps); is::<&Option<usize>>(&a.leader); is::<&quorate::survive::Outcome>(&a.outcome); is::<&Words>(&a.verdict); is::<&Words>(&a.why) }
fn _2976() where quorate::survive::Row: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2977(a: Survey) { is::<&Words>(&a.rule); is::<&Vec<quorate::survive::Row>>(&a.rows); is::<&Vec<Words>>(&a.notes); is::<&Option<Words>>(&a.availability); is::<&Words>(&a.weakness); is::<&Option<Advice>>(&a.advice) }
fn _2978() where Survey: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2979(a: &Survey, b: &quorate::survive::Cluster, c: Lang) { is::<serde_json::Value>(Survey::to_json(a, b, c)) }
fn _2980(a: Attribute) { match a { Attribute::Votes => {} Attribute::Arbiter => {} Attribute::Learner => {} Attribute::Priority => {} Attribute::Group => {} Attribute::Rack => {} _ => {} } }
fn _2981() where Attribute: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2982() { is::<usize>(quorate::survive::NAME_MAX) }
fn _2983() { is::<usize>(quorate::survive::NODES_MAX) }
fn _2984(a: OptionKind) { match a { OptionKind::Flag => {} OptionKind::Number => {} OptionKind::Choice { 0: a } => { is::<&'static [&'static str]>(a) } OptionKind::PerSite => {} _ => {} } }
fn _2985() where OptionKind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2986(a: OptionWord) { is::<&&'static str>(&a.id); is::<&OptionKind>(&a.kind) }
fn _2987() where OptionWord: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2988() { is::<usize>(quorate::survive::RACKS_MAX) }
fn _2989() { is::<usize>(quorate::survive::SITES_MAX) }
fn _2990() { is::<usize>(quorate::survive::STEPS_MAX) }
fn _3116(a: Cause) { is::<&usize>(&a.record) }
fn _3117() where Cause: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _3118(a: Cause, b: &dyn Cluster, c: Lang) { is::<Option<String>>(Cause::input(a, b, c)) }
fn _3119(a: &dyn Cluster, b: u32) { is::<Vec<Cause>>(quorate::tell::causes(a, b)) }
fn _3125(a: &Scenario, b: &dyn Cluster) { is::<Option<Stop>>(quorate::tell::poster(a, b)) }
fn _3196(a: &Standing, b: &dyn Cluster) { is::<Option<NodeSet>>(quorate::view::behind(a, b)) }
