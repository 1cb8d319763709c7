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
use quorate_lab::check::linear::Checked;
use quorate_lab::check::linear::Checking;
use quorate_lab::check::linear::Failure;
use quorate_lab::check::linear::Limit;
use quorate_lab::check::linear::Verdict;
use quorate_lab::check::linear::Names;
use quorate_lab::check::linear::Datum;
use quorate_lab::check::linear::Doing;
use quorate_lab::check::linear::Answer;
use quorate_lab::check::linear::Call;
use quorate_lab::check::stage::Stage;
use quorate_lab::check::Agreement;
use quorate_lab::check::AllPrepared;
use quorate_lab::check::Answers;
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
use quorate_lab::check::Property;
use quorate_lab::check::Memory;
use quorate_lab::explore::Bounded;
use quorate_lab::explore::Bounds;
use quorate_lab::explore::Choice;
use quorate_lab::explore::Constant;
use quorate_lab::explore::Constants;
use quorate_lab::explore::Refusal;
use quorate_lab::explore::Counts;
use quorate_lab::explore::Explorer;
use quorate_lab::explore::Found;
use quorate_lab::explore::Limits;
use quorate_lab::explore::Progress;
use quorate_lab::explore::Step;
use quorate_lab::explore::Quorums;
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
use quorate_lab::model::Phase;
use quorate_lab::model::Rule;
use quorate_lab::model::ChoiceWord;
use quorate_lab::model::Setting;
use quorate_lab::model::SettingGroup;
use quorate_lab::model::SettingKind;
use quorate_lab::model::SettingValue;
use quorate_lab::model::Settings;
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
use quorate_lab::quorum::spec::SpecError;
use quorate_lab::quorum::spec::Row;
use quorate_lab::quorum::Unanswered;
use quorate_lab::quorum::Meeting;
use quorate_lab::quorum::MinimalProfile;
use quorate_lab::quorum::Part;
use quorate_lab::quorum::Keepers;
use quorate_lab::quorum::Ring;
use quorate_lab::quorum::Strategist;
use quorate_lab::quorum::Strategy;
use quorate_lab::quorum::Survival;
use quorate_lab::quorum::Tally;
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
use quorate_lab::sim::Frame;
use quorate_lab::sim::NodeFrame;
use quorate_lab::sim::Health;
use quorate_lab::sim::Timer;
use quorate_lab::sim::Journey;
use quorate_lab::sim::Journeys;
use quorate_lab::sim::MessageName;
use quorate_lab::sim::Which;
use quorate_lab::sim::Envelope;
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
use quorate_protocols::raft::Candidate;
use quorate_protocols::raft::PreCandidate;
use quorate_protocols::raft::Config;
use quorate_protocols::raft::Follower;
use quorate_protocols::raft::Leader;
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
use quorate_protocols::raft::Snapshot;
use quorate_protocols::raft::ChangesBy;
use quorate_protocols::raft::Flaws;
use quorate_protocols::raft::Office;
use quorate_protocols::raft::ReadsBy;
use quorate_protocols::raft::Set;
use quorate_protocols::raft::Transfer;
use quorate_protocols::multi_paxos::properties::Overtaken;
use quorate_protocols::multi_paxos::Report;
use quorate_protocols::multi_paxos::Proposal;
use quorate_protocols::multi_paxos::Told;
use quorate_protocols::multi_paxos::Accept;
use quorate_protocols::multi_paxos::Accepted;
use quorate_protocols::multi_paxos::Chosen;
use quorate_protocols::multi_paxos::Heartbeat;
use quorate_protocols::multi_paxos::Learn;
use quorate_protocols::multi_paxos::Nack;
use quorate_protocols::multi_paxos::Prepare;
use quorate_protocols::multi_paxos::Promise;
use quorate_protocols::multi_paxos::Slots;
use quorate_protocols::multi_paxos::MultiPaxos;
use quorate_protocols::multi_paxos::Node;
use quorate_protocols::zab::properties::GlobalPrimaryOrder;
use quorate_protocols::zab::properties::Integrity;
use quorate_protocols::zab::properties::LocalPrimaryOrder;
use quorate_protocols::zab::properties::PrimaryIntegrity;
use quorate_protocols::zab::properties::TotalOrder;
use quorate_protocols::zab::Summary;
use quorate_protocols::zab::Zxid;
use quorate_protocols::zab::Looking;
use quorate_protocols::zab::Vote;
use quorate_protocols::zab::Body;
use quorate_protocols::zab::FollowerInfo;
use quorate_protocols::zab::Notification;
use quorate_protocols::zab::Packet;
use quorate_protocols::zab::Stance;
use quorate_protocols::zab::Zab;
use quorate_protocols::paxos::Paxos;
use quorate_protocols::caspaxos::properties::ChangeChain;
use quorate_protocols::caspaxos::Register;
use quorate_protocols::caspaxos::CasPaxos;
use quorate_protocols::abd::Query;
use quorate_protocols::abd::Store;
use quorate_protocols::abd::Tagged;
use quorate_protocols::abd::Abd;
use quorate_protocols::versions::properties::AgreeAgain;
use quorate_protocols::versions::properties::Converges;
use quorate_protocols::versions::properties::Kept;
use quorate_protocols::versions::properties::VectorsGrow;
use quorate_protocols::versions::Digest;
use quorate_protocols::versions::Get;
use quorate_protocols::versions::Got;
use quorate_protocols::versions::Inquire;
use quorate_protocols::versions::Named;
use quorate_protocols::versions::Purpose;
use quorate_protocols::versions::Conflicts;
use quorate_protocols::versions::VersionStore;
use quorate_protocols::primary_backup::properties::AnsweredKept;
use quorate_protocols::primary_backup::properties::LogsConverge;
use quorate_protocols::primary_backup::properties::OnePrimary;
use quorate_protocols::primary_backup::Deposed;
use quorate_protocols::primary_backup::Missing;
use quorate_protocols::primary_backup::Ship;
use quorate_protocols::primary_backup::Shipped;
use quorate_protocols::primary_backup::PrimaryBackup;
use quorate_protocols::vote::properties::Backed;
use quorate_protocols::vote::Motions;
use quorate_protocols::vote::Ask;
use quorate_protocols::vote::Decision;
use quorate_protocols::commit::Cost;
use quorate_protocols::commit::Outcomes;
use quorate_protocols::commit::Poll;
use quorate_protocols::commit::Reached;
use quorate_protocols::commit::Conflict;
use quorate_protocols::commit::Layout;
use quorate_protocols::commit::Variant;
use quorate_protocols::commit::Deal;
use quorate_protocols::commit::TwoPhase;
use quorate_protocols::commit::ThreePhase;
use quorate_protocols::commit::PaxosCommit;
use quorate_protocols::replicated_commit::properties::OfGroups;
use quorate_protocols::replicated_commit::Ended;
use quorate_protocols::replicated_commit::ReplicatedCommit;
use quorate_protocols::replicated_commit::Leading;
use quorate_protocols::lock_service::properties::TokensRise;
use quorate_protocols::lock_service::LockService;
use quorate_protocols::majority_lock::MajorityLock;
use quorate_protocols::majority_lock::Granting;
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
use quorate::ask::Export;
use quorate::ask::TraceFormat;
use quorate::ask::Wrong;
use quorate::ask::Run;
use quorate::compare::Bucket;
use quorate::compare::Deeds;
use quorate::compare::Comparison;
use quorate::draw::Flights;
use quorate::draw::Look;
use quorate::draw::Bars;
use quorate::draw::Colour;
use quorate::draw::Label;
use quorate::draw::Letters;
use quorate::draw::Line;
use quorate::draw::Pen;
use quorate::draw::Picture;
use quorate::draw::Seen;
use quorate::draw::Show;
use quorate::draw::Theme;
use quorate::history::recording::Reader;
use quorate::history::BadHistory;
use quorate::history::Format;
use quorate::scenario::Beside;
use quorate::scenario::Fork;
use quorate::scenario::Census;
use quorate::scenario::Bound;
use quorate::scenario::Claim;
use quorate::scenario::Faults;
use quorate::scenario::What;
use quorate::scenario::Where;
use quorate::scenario::Legend;
use quorate::scenario::Recording;
use quorate::scenario::Review;
use quorate::scenario::Trouble;
use quorate::scenario::Series;
use quorate::scenario::Beat;
use quorate::scenario::Cue;
use quorate::scenario::Goal;
use quorate::scenario::Question;
use quorate::scenario::Solution;
use quorate::scenario::Task;
use quorate::scenario::Words;
use quorate::scenario::Planned;
use quorate::scenario::Scenario;
use quorate::search::Coverage;
use quorate::search::Finder;
use quorate::search::Options;
use quorate::search::Search;
use quorate::search::Schedules;
use quorate::search::Shrinker;
use quorate::search::Shrunk;
use quorate::search::Odd;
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
use quorate::sweep::Group;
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
use quorate::tell::Topic;
use quorate::tell::Stop;
use quorate::tell::Tale;
use quorate::view::Arrow;
use quorate::view::Traffic;
use quorate::view::Asker;
use quorate::view::Caption;
use quorate::view::Mood;
use quorate::view::Check;
use quorate::view::Face;
use quorate::view::Ink;
use quorate::view::Gist;
use quorate::view::HeldCell;
use quorate::view::HeldGroup;
use quorate::view::HeldRow;
use quorate::view::Mark;
use quorate::view::Stretch;
use quorate::view::Known;
use quorate::view::Ordering;
use quorate::view::Labels;
use quorate::view::Lanes;
use quorate::view::Tick;
use quorate::view::LevelLine;
use quorate::view::Levels;
use quorate::view::Explained;
use quorate::view::MemoryCell;
use quorate::view::MemoryOp;
use quorate::view::NodeMark;
use quorate::view::ClientLane;
use quorate::view::OperationBar;
use quorate::view::OperationLanes;
use quorate::view::OperationState;
use quorate::view::Reign;
use quorate::view::Curve;
use quorate::view::Inset;
use quorate::view::Seat;
use quorate::view::Sought;
use quorate::view::TallyRing;
use quorate::view::Pane;
use quorate::view::WindowMark;
use quorate_lab::check::guarantees::READ_YOUR_WRITES as _;
use quorate_lab::check::guarantees::MONOTONIC_READS as _;
use quorate_lab::check::guarantees::MONOTONIC_WRITES as _;
use quorate_lab::check::guarantees::WRITES_FOLLOW_READS as _;
use quorate_lab::check::guarantees::GUARANTEES as _;
use quorate_lab::check::linear::EFFORT_MAX as _;
use quorate_lab::check::stage::GROUND as _;
use quorate_lab::check::AGREEMENT as _;
use quorate_lab::check::STATE_MACHINE_SAFETY as _;
use quorate_lab::check::COMMIT_AGREEMENT as _;
use quorate_lab::check::ELECTION_SAFETY as _;
use quorate_lab::check::LEADER_APPEND_ONLY as _;
use quorate_lab::check::LEADER_COMPLETENESS as _;
use quorate_lab::check::LEASE_EXCLUSION as _;
use quorate_lab::check::NO_LATE_WRITES as _;
use quorate_lab::check::LOG_MATCHING as _;
use quorate_lab::check::LINEARIZABLE as _;
use quorate_lab::check::MUTUAL_EXCLUSION as _;
use quorate_lab::explore::ACCEPTORS as _;
use quorate_lab::explore::MODELS as _;
use quorate_lab::explore::Model as _;
use quorate_lab::explore::SETS_MAX as _;
use quorate_lab::explore::PROPERTIES_MAX as _;
use quorate_lab::explore::Property as _;
use quorate_lab::machines::VERSIONS_KEPT as _;
use quorate_lab::machines::MACHINE as _;
use quorate_lab::machines::Sessions as _;
use quorate_lab::machines::SHARDS_MAX as _;
use quorate_lab::model::NODES_MAX as _;
use quorate_lab::model::WEIGHT_MAX as _;
use quorate_lab::model::LINKED_NODES as _;
use quorate_lab::model::COPIES as _;
use quorate_lab::model::DEPTH_MAX as _;
use quorate_lab::model::NAMES as _;
use quorate_lab::model::VECTOR_SHOWN as _;
use quorate_lab::quorum::spec::READ as _;
use quorate_lab::quorum::spec::WRITE as _;
use quorate_lab::quorum::spec::THRESHOLD_MAX as _;
use quorate_lab::quorum::MINIMAL_LISTED_MAX as _;
use quorate_lab::quorum::System as _;
use quorate_lab::quorum::Standing as _;
use quorate_lab::quorum::SMALLEST_SHOWN_MAX as _;
use quorate_lab::quorum::Verdict as _;
use quorate_lab::sim::DELAY_MAX as _;
use quorate_lab::sim::NTH_MAX as _;
use quorate_lab::sim::Step as _;
use quorate_lab::sim::EVENTS_MAX as _;
use quorate_lab::sim::Progress as _;
use quorate_protocols::catalogue::Wait as _;
use quorate_protocols::catalogue::Entry as _;
use quorate_protocols::catalogue::PROTOCOLS as _;
use quorate_protocols::catalogue::PROBLEMS as _;
use quorate_protocols::locking::messages::Message as _;
use quorate_protocols::locking::messages::Held as _;
use quorate_protocols::locking::messages::Stored as _;
use quorate_protocols::locking::RETRY as _;
use quorate_protocols::locking::SERVER as _;
use quorate_protocols::locking::Timer as _;
use quorate_protocols::locking::WORK as _;
use quorate_protocols::raft::Durable as _;
use quorate_protocols::raft::Write as _;
use quorate_protocols::raft::Step as _;
use quorate_protocols::raft::Message as _;
use quorate_protocols::raft::Role as _;
use quorate_protocols::raft::COMMIT as _;
use quorate_protocols::raft::ELECT as _;
use quorate_protocols::raft::SPEC as _;
use quorate_protocols::raft::Timer as _;
use quorate_protocols::raft::Why as _;
use quorate_protocols::multi_paxos::Candidate as _;
use quorate_protocols::multi_paxos::Config as _;
use quorate_protocols::multi_paxos::Durable as _;
use quorate_protocols::multi_paxos::Write as _;
use quorate_protocols::multi_paxos::Leader as _;
use quorate_protocols::multi_paxos::Heard as _;
use quorate_protocols::multi_paxos::Message as _;
use quorate_protocols::multi_paxos::Snapshot as _;
use quorate_protocols::multi_paxos::Role as _;
use quorate_protocols::multi_paxos::ACCEPT as _;
use quorate_protocols::multi_paxos::Flaws as _;
use quorate_protocols::multi_paxos::Office as _;
use quorate_protocols::multi_paxos::PREPARE as _;
use quorate_protocols::multi_paxos::SPEC as _;
use quorate_protocols::multi_paxos::Set as _;
use quorate_protocols::multi_paxos::Timer as _;
use quorate_protocols::multi_paxos::Why as _;
use quorate_protocols::zab::properties::GLOBAL_PRIMARY_ORDER as _;
use quorate_protocols::zab::properties::INTEGRITY as _;
use quorate_protocols::zab::properties::LOCAL_PRIMARY_ORDER as _;
use quorate_protocols::zab::properties::LEADERSHIP as _;
use quorate_protocols::zab::properties::PREFIX_CONSISTENCY as _;
use quorate_protocols::zab::properties::PRIMARY_INTEGRITY as _;
use quorate_protocols::zab::properties::TOTAL_ORDER as _;
use quorate_protocols::zab::Config as _;
use quorate_protocols::zab::Durable as _;
use quorate_protocols::zab::Snapshot as _;
use quorate_protocols::zab::Write as _;
use quorate_protocols::zab::Follower as _;
use quorate_protocols::zab::Leader as _;
use quorate_protocols::zab::Message as _;
use quorate_protocols::zab::Sync as _;
use quorate_protocols::zab::Role as _;
use quorate_protocols::zab::Server as _;
use quorate_protocols::zab::COMMIT as _;
use quorate_protocols::zab::DISCOVER as _;
use quorate_protocols::zab::Flaws as _;
use quorate_protocols::zab::Office as _;
use quorate_protocols::zab::Reads as _;
use quorate_protocols::zab::SPEC as _;
use quorate_protocols::zab::SYNC as _;
use quorate_protocols::zab::Set as _;
use quorate_protocols::zab::Timer as _;
use quorate_protocols::zab::Why as _;
use quorate_protocols::paxos::Accept as _;
use quorate_protocols::paxos::Accepted as _;
use quorate_protocols::paxos::Learn as _;
use quorate_protocols::paxos::Message as _;
use quorate_protocols::paxos::Nack as _;
use quorate_protocols::paxos::Prepare as _;
use quorate_protocols::paxos::Promise as _;
use quorate_protocols::paxos::ACCEPT as _;
use quorate_protocols::paxos::Flaws as _;
use quorate_protocols::paxos::PREPARE as _;
use quorate_protocols::paxos::Role as _;
use quorate_protocols::paxos::SPEC as _;
use quorate_protocols::paxos::Set as _;
use quorate_protocols::paxos::Timer as _;
use quorate_protocols::paxos::Why as _;
use quorate_protocols::paxos::Durable as _;
use quorate_protocols::paxos::Write as _;
use quorate_protocols::paxos::Config as _;
use quorate_protocols::caspaxos::Accept as _;
use quorate_protocols::caspaxos::Accepted as _;
use quorate_protocols::caspaxos::Message as _;
use quorate_protocols::caspaxos::Nack as _;
use quorate_protocols::caspaxos::Prepare as _;
use quorate_protocols::caspaxos::Promise as _;
use quorate_protocols::caspaxos::State as _;
use quorate_protocols::caspaxos::ACCEPT as _;
use quorate_protocols::caspaxos::Flaws as _;
use quorate_protocols::caspaxos::PREPARE as _;
use quorate_protocols::caspaxos::Role as _;
use quorate_protocols::caspaxos::SPEC as _;
use quorate_protocols::caspaxos::Set as _;
use quorate_protocols::caspaxos::Timer as _;
use quorate_protocols::caspaxos::Why as _;
use quorate_protocols::caspaxos::Durable as _;
use quorate_protocols::caspaxos::Write as _;
use quorate_protocols::caspaxos::Config as _;
use quorate_protocols::abd::Answer as _;
use quorate_protocols::abd::Message as _;
use quorate_protocols::abd::Stored as _;
use quorate_protocols::abd::Flaws as _;
use quorate_protocols::abd::READ as _;
use quorate_protocols::abd::Role as _;
use quorate_protocols::abd::SPEC as _;
use quorate_protocols::abd::Set as _;
use quorate_protocols::abd::Timer as _;
use quorate_protocols::abd::WRITE as _;
use quorate_protocols::abd::Why as _;
use quorate_protocols::abd::Durable as _;
use quorate_protocols::abd::Write as _;
use quorate_protocols::abd::Config as _;
use quorate_protocols::versions::properties::AGREE_AGAIN as _;
use quorate_protocols::versions::properties::ACKNOWLEDGED_KEPT as _;
use quorate_protocols::versions::properties::STANDS_IN as _;
use quorate_protocols::versions::properties::WRITE_OVERRULED as _;
use quorate_protocols::versions::properties::WRITES_CONFLICT as _;
use quorate_protocols::versions::properties::VECTORS_GROW as _;
use quorate_protocols::versions::Message as _;
use quorate_protocols::versions::Put as _;
use quorate_protocols::versions::Stored as _;
use quorate_protocols::versions::Flaws as _;
use quorate_protocols::versions::READ as _;
use quorate_protocols::versions::Role as _;
use quorate_protocols::versions::SPEC as _;
use quorate_protocols::versions::Set as _;
use quorate_protocols::versions::Timer as _;
use quorate_protocols::versions::WRITE as _;
use quorate_protocols::versions::Why as _;
use quorate_protocols::versions::Durable as _;
use quorate_protocols::versions::Write as _;
use quorate_protocols::versions::Config as _;
use quorate_protocols::primary_backup::Message as _;
use quorate_protocols::primary_backup::ACKNOWLEDGE as _;
use quorate_protocols::primary_backup::Office as _;
use quorate_protocols::primary_backup::SPEC as _;
use quorate_protocols::primary_backup::Set as _;
use quorate_protocols::primary_backup::Timer as _;
use quorate_protocols::primary_backup::Why as _;
use quorate_protocols::primary_backup::Durable as _;
use quorate_protocols::primary_backup::Write as _;
use quorate_protocols::primary_backup::Config as _;
use quorate_protocols::vote::properties::Doubt as _;
use quorate_protocols::vote::properties::CARRIED as _;
use quorate_protocols::vote::properties::REJECTED as _;
use quorate_protocols::vote::DECIDE as _;
use quorate_protocols::vote::Flaws as _;
use quorate_protocols::vote::Role as _;
use quorate_protocols::vote::SPEC as _;
use quorate_protocols::vote::Set as _;
use quorate_protocols::vote::Timer as _;
use quorate_protocols::vote::Why as _;
use quorate_protocols::vote::Message as _;
use quorate_protocols::vote::Answer as _;
use quorate_protocols::vote::Inquire as _;
use quorate_protocols::vote::Record as _;
use quorate_protocols::vote::Durable as _;
use quorate_protocols::vote::Write as _;
use quorate_protocols::vote::Config as _;
use quorate_protocols::vote::Vote as _;
use quorate_protocols::commit::Config as _;
use quorate_protocols::commit::Durable as _;
use quorate_protocols::commit::Write as _;
use quorate_protocols::commit::Message as _;
use quorate_protocols::commit::ACCEPT as _;
use quorate_protocols::commit::ALL as _;
use quorate_protocols::commit::DOUBT as _;
use quorate_protocols::commit::PREPARE as _;
use quorate_protocols::commit::RETRY as _;
use quorate_protocols::commit::Role as _;
use quorate_protocols::commit::Timer as _;
use quorate_protocols::commit::Why as _;
use quorate_protocols::replicated_commit::Config as _;
use quorate_protocols::replicated_commit::Durable as _;
use quorate_protocols::replicated_commit::Inquire as _;
use quorate_protocols::replicated_commit::Message as _;
use quorate_protocols::replicated_commit::Prepare as _;
use quorate_protocols::replicated_commit::Vote as _;
use quorate_protocols::replicated_commit::Write as _;
use quorate_protocols::replicated_commit::Flaws as _;
use quorate_protocols::replicated_commit::SPEC as _;
use quorate_protocols::replicated_commit::Set as _;
use quorate_protocols::replicated_commit::Timer as _;
use quorate_protocols::replicated_commit::Why as _;
use quorate_protocols::lock_service::properties::TOKENS_RISE as _;
use quorate_protocols::lock_service::Durable as _;
use quorate_protocols::lock_service::Message as _;
use quorate_protocols::lock_service::Timer as _;
use quorate_protocols::lock_service::Write as _;
use quorate_protocols::lock_service::Config as _;
use quorate_protocols::lock_service::Flaws as _;
use quorate_protocols::lock_service::SPEC as _;
use quorate_protocols::lock_service::Set as _;
use quorate_protocols::majority_lock::Config as _;
use quorate_protocols::majority_lock::Durable as _;
use quorate_protocols::majority_lock::Write as _;
use quorate_protocols::majority_lock::ACQUIRE as _;
use quorate_protocols::majority_lock::Flaws as _;
use quorate_protocols::majority_lock::SPEC as _;
use quorate_protocols::majority_lock::Set as _;
use quorate_protocols::majority_lock::Why as _;
use quorate_protocols::average::Flaws as _;
use quorate_protocols::average::Role as _;
use quorate_protocols::average::SPEC as _;
use quorate_protocols::average::Set as _;
use quorate_protocols::average::Timer as _;
use quorate_protocols::average::Why as _;
use quorate_protocols::average::Message as _;
use quorate_protocols::average::Value as _;
use quorate_protocols::average::Durable as _;
use quorate_protocols::average::Write as _;
use quorate_protocols::average::Config as _;
use quorate::cli::www::INDEX as _;
use quorate::cli::www::FILES as _;
use quorate::cli::BAD_INPUT as _;
use quorate::compare::Deed as _;
use quorate::compare::Figures as _;
use quorate::compare::HEADER_BYTES as _;
use quorate::compare::WORD_BYTES as _;
use quorate::compare::Row as _;
use quorate::draw::AXIS as _;
use quorate::draw::Shape as _;
use quorate::history::OPERATIONS_MAX as _;
use quorate::history::BYTES_MAX as _;
use quorate::history::History as _;
use quorate::scenario::NODES_USUAL as _;
use quorate::scenario::OF_RUN as _;
use quorate::scenario::Found as _;
use quorate::scenario::Refusal as _;
use quorate::scenario::LINK_MAX as _;
use quorate::scenario::Path as _;
use quorate::scenario::PUBLISHED as _;
use quorate::scenario::Quorums as _;
use quorate::scenario::Checked as _;
use quorate::scenario::Kept as _;
use quorate::scenario::Measure as _;
use quorate::scenario::Told as _;
use quorate::scenario::DOCUMENT_MAX as _;
use quorate::scenario::NODES_MIN as _;
use quorate::scenario::LOG_MAX as _;
use quorate::scenario::TERM_MAX as _;
use quorate::scenario::ID_MAX as _;
use quorate::scenario::TITLE_MAX as _;
use quorate::scenario::TEXT_MAX as _;
use quorate::scenario::DURATION_LEAST as _;
use quorate::scenario::DURATION_MAX as _;
use quorate::scenario::FAULTS_MAX as _;
use quorate::scenario::UNTIL_MAX as _;
use quorate::scenario::CHANGES_MAX as _;
use quorate::scenario::INTERVENTIONS_MAX as _;
use quorate::scenario::CLAIMS_MAX as _;
use quorate::scenario::VALUES_MAX as _;
use quorate::scenario::PATHS_MAX as _;
use quorate::scenario::PATH_MAX as _;
use quorate::scenario::FIGURES_MAX as _;
use quorate::scenario::SEEDS_MAX as _;
use quorate::scenario::PUBLISHED_MAX as _;
use quorate::scenario::BEATS_MAX as _;
use quorate::scenario::GOALS_MAX as _;
use quorate::scenario::SOLVED_MAX as _;
use quorate::scenario::SAY_MAX as _;
use quorate::scenario::TOLD_MAX as _;
use quorate::scenario::ANSWERS_MAX as _;
use quorate::scenario::GRADE_MAX as _;
use quorate::scenario::OFFSET_MAX as _;
use quorate::scenario::JUMP_MAX as _;
use quorate::scenario::DRIFT_MAX as _;
use quorate::scenario::CLIENTS_MAX as _;
use quorate::scenario::LIMIT_MAX as _;
use quorate::scenario::WINDOW_MAX as _;
use quorate::scenario::KEYS_MAX as _;
use quorate::scenario::EVERY_LEAST as _;
use quorate::scenario::RETRY_LEAST as _;
use quorate::scenario::EMPIRICAL_MAX as _;
use quorate::scenario::MIXED_MAX as _;
use quorate::scenario::SIGMA_MAX as _;
use quorate::scenario::ALPHA_LEAST as _;
use quorate::scenario::ALPHA_MAX as _;
use quorate::search::Found as _;
use quorate::search::Shard as _;
use quorate::session::Action as _;
use quorate::session::Step as _;
use quorate::session::Answer as _;
use quorate::session::Clock as _;
use quorate::sweep::Figure as _;
use quorate::sweep::POINTS_MAX as _;
use quorate::sweep::Clock as _;
use quorate::sweep::Outcome as _;
use quorate::task::BOUNDS as _;
use quorate::task::Line as _;
use quorate::task::Reached as _;
use quorate::task::What as _;
use quorate::task::Found as _;
use quorate::task::Stage as _;
use quorate::task::Cost as _;
use quorate::task::Fate as _;
use quorate::task::Tone as _;
use quorate::task::Report as _;
use quorate::task::Said as _;
use quorate::task::Task as _;
use quorate::tell::Reader as _;
use quorate::tell::Why as _;
use quorate::tell::Said as _;
use quorate::view::names::CRASHED as _;
use quorate::view::names::PAUSED as _;
use quorate::view::ARROWS_MAX as _;
use quorate::view::PART as _;
use quorate::view::Place as _;
use quorate::view::Told as _;
use quorate::view::Summary as _;
use quorate::view::Held as _;
use quorate::view::Doing as _;
use quorate::view::History as _;
use quorate::view::HUES as _;
use quorate::view::FLIGHT_S as _;
use quorate::view::Part as _;
use quorate::view::BARS_MAX as _;
use quorate::view::Order as _;
use quorate::view::FOCUS as _;
use quorate::view::LABELLED_MAX as _;
use quorate::view::LINKED_MAX as _;
use quorate::view::NARROW as _;
use quorate::view::Ring as _;
use quorate::view::Answer as _;
use quorate::view::Share as _;
use quorate_lab::model::declare::choices as _;
use quorate_lab::model::declare::fields as _;
use quorate_lab::model::declare::first as _;
use quorate_lab::model::declare::flaws as _;
use quorate_lab::model::declare::messages as _;
use quorate_lab::model::declare::phases as _;
use quorate_lab::model::declare::reasons as _;
use quorate_lab::model::declare::roles as _;
use quorate_lab::model::declare::settings as _;
use quorate_lab::model::declare::timers as _;
use quorate_lab::model::declare::variants as _;
use quorate_lab::model::languages as _;
use quorate_lab::model::said as _;
use quorate_lab::model::translations as _;
use quorate_lab::model::Lang as _;
use quorate_lab::model::Marks as _;
use quorate_lab::model::Said as _;
use quorate_lab::model::Text as _;
use quorate_lab::quorum::Expr as _;
use quorate_lab::quorum::Phase as _;
use quorate_lab::quorum::Rule as _;
use quorate_lab::quorum::WEIGHT_MAX as _;
use quorate_lab::reasons as _;
use quorate_lab::variants as _;
use quorate_lab::messages as _;
use quorate_lab::first as _;
use quorate_lab::timers as _;
use quorate_lab::roles as _;
use quorate_lab::phases as _;
use quorate_lab::choices as _;
use quorate_lab::settings as _;
use quorate_lab::flaws as _;
use quorate_lab::fields as _;
use quorate_lab::languages as _;
use quorate_lab::said as _;
use quorate_lab::translations as _;
use quorate_protocols::catalogue::scenarios as _;
use quorate_protocols::locking::Message as _;
use quorate_protocols::zab::Epoch as _;
use quorate_protocols::check as _;
use quorate_protocols::explore as _;
use quorate_protocols::machines as _;
use quorate_protocols::model as _;
use quorate_protocols::quorum as _;
use quorate_protocols::sim as _;
use quorate_protocols::scenarios as _;
use quorate::check as _;
use quorate::explore as _;
use quorate::machines as _;
use quorate::model as _;
use quorate::quorum as _;
use quorate::sim as _;
use quorate::protocols as _;
use quorate::catalogue as _;

const fn is<T>(value: T) { std::mem::forget(value) }
fn any<T>() -> T { unreachable!() }

fn _0() { is::<PropertyWord>(quorate_lab::check::guarantees::READ_YOUR_WRITES) }
fn _1() { is::<PropertyWord>(quorate_lab::check::guarantees::MONOTONIC_READS) }
fn _2() { is::<PropertyWord>(quorate_lab::check::guarantees::MONOTONIC_WRITES) }
fn _3() { is::<PropertyWord>(quorate_lab::check::guarantees::WRITES_FOLLOW_READS) }
fn _4() { is::<&[&PropertyWord]>(&quorate_lab::check::guarantees::GUARANTEES) }
fn _5(a: Lapse) { _ = Lapse { guarantee: any::<&'static PropertyWord>(), read: any::<u32>(), others: any::<Vec<u32>>(), witness: any::<Witness>() } }
fn _6() where Lapse: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _7(a: Staleness) { _ = Staleness { read: any::<u32>(), versions: any::<u32>(), behind: any::<Span>() } }
fn _8() where Staleness: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _9(a: &[Operation], b: Time) { is::<Vec<Staleness>>(Staleness::of(a, b)) }
fn _10(a: Sessions) { _ = Sessions { lapses: any::<Vec<Lapse>>(), reads: any::<Vec<Staleness>>() } }
fn _11() where Sessions: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _12(a: &[Operation], b: Time) { is::<Sessions>(Sessions::of(a, b)) }
fn _13(a: &Sessions) { is::<[usize; 4]>(Sessions::counts(a)) }
fn _14() where Judging: Send + Sync {}
fn _15(a: &[Operation], b: Time) { is::<Judging>(Judging::new(a, b)) }
fn _16(a: &mut Judging, b: &[Operation], c: usize) { is::<Option<Sessions>>(Judging::advance(a, b, c)) }
fn _17(a: Event) { _ = Event { at: any::<u64>(), place: any::<u32>(), is_return: any::<bool>() } }
fn _18() where Event: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _19(a: &[(u32, u64, Option<u64>)]) { is::<Vec<Event>>(quorate_lab::check::linear::moments::in_order(a)) }
fn _20() where Clients: Send + Sync + Clone + std::fmt::Debug + Fits {}
fn _21(a: Model) { is::<Clients>(Clients::new(a)) }
fn _22(a: Model) { is::<Clients>(Clients::thorough(a)) }
fn _23(a: Model, b: &History, c: Time) { is::<Clients>(Clients::of(a, b, c)) }
fn _24(a: &mut Clients, b: Time, c: &Command) { is::<u32>(Clients::called(a, b, c)) }
fn _25(a: &mut Clients, b: Time, c: u32, d: Outcome) { is::<SoFar>(Clients::returned(a, b, c, d)) }
const fn _26(a: &Clients) { is::<&Lineariser>(Clients::run(a)) }
fn _27(a: &Clients) { is::<Option<(Failure, Witness)>>(Clients::witness(a)) }
fn _28<This: Fits>(a: &mut This, b: Time, c: &Command) { is::<SoFar>(<This as Fits>::called(a, b, c)) }
fn _29<This: Fits>(a: &mut This, b: Time, c: u32, d: Outcome) { is::<SoFar>(<This as Fits>::returned(a, b, c, d)) }
fn _30<This: Fits>(a: &This) { is::<u64>(<This as Fits>::copied(a)) }
fn _31<This: Fits>(a: &This) { is::<Option<Witness>>(<This as Fits>::witness(a)) }
fn _32<This: Fits>(a: &This) { is::<Option<Result<(), (u32, Time, Witness)>>>(<This as Fits>::settle(a)) }
fn _33() { struct This; impl Fits for This { fn called(self: &mut This, _: Time, _: &Command) -> SoFar { any() } fn returned(self: &mut This, _: Time, _: u32, _: Outcome) -> SoFar { any() } fn copied(self: &This) -> u64 { any() } fn witness(self: &This) -> Option<Witness> { any() } fn settle(self: &This) -> Option<Result<(), (u32, Time, Witness)>> { any() } } }
fn _34() where Following: Send + Sync + Clone + std::fmt::Debug {}
fn _35(a: Model, b: &History, c: Time) { is::<Following>(Following::new(a, b, c)) }
fn _36(a: &mut Following, b: &History, c: usize) { is::<bool>(Following::advance(a, b, c)) }
const fn _37(a: &Following) { is::<&Clients>(Following::clients(a)) }
fn _38(a: &[Operation]) { is::<Vec<Event>>(quorate_lab::check::linear::events(a)) }
fn _39(a: &History, b: Model) { is::<(Vec<Call>, Vec<u32>)>(quorate_lab::check::linear::of_history(a, b)) }
fn _40(a: Model) { match a { Model::Register => {} Model::CasRegister => {} Model::Kv => {} Model::Queue => {} Model::Stack => {} Model::Set => {} Model::Lock => {} Model::Mutex => {} Model::Once => {} Model::Store => {} Model::Tree => {} Model::Leased => {} Model::Fenced => {} } }
fn _41() where Model: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _42() { is::<&[Model]>(&Model::ALL) }
const fn _43(a: Model) { is::<&'static str>(Model::name(a)) }
fn _44(a: &str) { is::<Option<Model>>(Model::named(a)) }
const fn _45(a: Model) { is::<Text>(Model::text(a)) }
const fn _46(a: Model, b: Doing) { is::<bool>(Model::takes(a, b)) }
fn _47() where Object: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _48(a: Model) { is::<Object>(Object::new(a)) }
fn _49(a: Model, b: Datum, c: Texts) { is::<Object>(Object::with(a, b, c)) }
const fn _50(a: &Object) { is::<Model>(Object::model(a)) }
const fn _51(a: &Object) { is::<&Texts>(Object::texts(a)) }
const fn _52(a: &Object) { is::<Datum>(Object::initial(a)) }
const fn _53(a: &Object) { is::<State>(Object::first(a)) }
fn _54(a: &mut Object, b: State, c: u32, d: u32, e: Doing) { is::<(State, Answer)>(Object::apply(a, b, c, d, e)) }
fn _55(a: &mut Object, b: State, c: u32, d: u32, e: Doing) { is::<[Option<Answer>; 2]>(Object::seen(a, b, c, d, e)) }
fn _56(a: &mut Object, b: State, c: u32, d: u32, e: Doing, f: Answer) { is::<Option<State>>(Object::explain(a, b, c, d, e, f)) }
fn _57(a: &Object, b: Doing, c: Answer) { is::<bool>(Object::observes(a, b, c)) }
fn _58(a: &Object, b: Doing, c: Answer, d: Answer) { is::<bool>(Object::agrees(a, b, c, d)) }
fn _59(a: &Object, b: Datum) { is::<String>(Object::text(a, b)) }
fn _60(a: State) { _ = State { 0: any::<u32>() } }
fn _61() where State: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _62() where Texts: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _63(a: &mut Texts, b: &str) { is::<u32>(Texts::number(a, b)) }
fn _64(a: &Texts, b: &str) { is::<Option<u32>>(Texts::find(a, b)) }
fn _65(a: &Texts, b: u32) { is::<Option<&str>>(Texts::get(a, b)) }
fn _66(a: &Texts) { is::<usize>(Texts::len(a)) }
fn _67(a: &Texts) { is::<bool>(Texts::is_empty(a)) }
fn _68() { is::<u64>(quorate_lab::check::linear::EFFORT_MAX) }
fn _69() where Lineariser: Send + Sync + Clone + std::fmt::Debug {}
fn _70(a: Object) { is::<Lineariser>(Lineariser::new(a)) }
fn _71(a: Object, b: u64) { is::<Lineariser>(Lineariser::with(a, b)) }
fn _72(a: &mut Lineariser, b: u64, c: u32, d: u32, e: Doing) { is::<u32>(Lineariser::called(a, b, c, d, e)) }
fn _73(a: &mut Lineariser, b: u64, c: u32, d: Answer) { is::<SoFar>(Lineariser::returned(a, b, c, d)) }
fn _74(a: &mut Lineariser, b: u32) { is::<SoFar>(Lineariser::refused(a, b)) }
fn _75(a: &Lineariser) { is::<SoFar>(Lineariser::so_far(a)) }
const fn _76(a: &Lineariser) { is::<&Object>(Lineariser::object(a)) }
fn _77(a: &Lineariser) { is::<&[Call]>(Lineariser::calls(a)) }
const fn _78(a: &Lineariser) { is::<u64>(Lineariser::copied(a)) }
fn _79(a: &Lineariser) { is::<Vec<Option<u64>>>(Lineariser::points(a)) }
fn _80(a: &Lineariser) { is::<Vec<u32>>(Lineariser::order(a)) }
fn _81(a: &Lineariser) { is::<Option<Failure>>(Lineariser::failure(a)) }
fn _82(a: &Lineariser, b: Budget) { is::<Verdict>(Lineariser::settle(a, b)) }
fn _83(a: SoFar) { match a { SoFar::Linearizable => {} SoFar::Undecided => {} SoFar::Not => {} } }
fn _84() where SoFar: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _85(a: Doubt) { _ = Doubt { from: any::<Event>(), until: any::<Option<Event>>() } }
fn _86() where Doubt: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _87(a: Budget) { _ = Budget { looks: any::<u64>(), words: any::<u64>() } }
fn _88() where Budget: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _89(a: Checked) { _ = Checked { verdict: any::<Verdict>(), keys: any::<u32>(), configurations: any::<u64>(), limit: any::<Option<Limit>>(), doubts: any::<Vec<Doubt>>() } }
fn _90() where Checked: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _91() where Checking: Send + Sync {}
fn _92(a: &Object, b: &[Call], c: Budget) { is::<Checking>(Checking::new(a, b, c)) }
fn _93(a: &mut Checking, b: u64) { is::<Option<Checked>>(Checking::advance(a, b)) }
fn _94(a: Failure) { _ = Failure { key: any::<u32>(), stuck: any::<u32>(), prefix: any::<Vec<u32>>(), unordered: any::<Vec<u32>>(), is_exact: any::<bool>() } }
fn _95() where Failure: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _96(a: &Failure, b: &[Call], c: Model, d: &dyn Names, e: Lang) { is::<String>(Failure::sentence(a, b, c, d, e)) }
fn _97(a: Limit) { match a { Limit::Looks => {} Limit::Memory => {} } }
fn _98() where Limit: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _99(a: Verdict) { match a { Verdict::Linearizable { order: a, points: b } => { is::<Vec<u32>>(a); is::<Vec<Option<u64>>>(b) } Verdict::Not { 0: a } => { is::<Failure>(a) } Verdict::Undecided => {} } }
fn _100() where Verdict: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _101(a: &Object, b: &[Call], c: Budget) { is::<Checked>(quorate_lab::check::linear::check(a, b, c)) }
fn _102<This: Names>(a: &This, b: u32) { is::<String>(<This as Names>::process(a, b)) }
fn _103<This: Names>(a: &This, b: u32) { is::<Option<String>>(<This as Names>::key(a, b)) }
fn _104<This: Names>(a: &This, b: Datum) { is::<String>(<This as Names>::value(a, b)) }
fn _105<This: Names>(a: &This, b: u32, c: Lang) { is::<String>(<This as Names>::span(a, b, c)) }
fn _106() { struct This; impl Names for This { fn process(self: &This, _: u32) -> String { any() } fn key(self: &This, _: u32) -> Option<String> { any() } fn value(self: &This, _: Datum) -> String { any() } fn span(self: &This, _: u32, _: Lang) -> String { any() } } }
fn _107(a: &Call, b: Model, c: &dyn Names, d: Lang) { is::<String>(quorate_lab::check::linear::deed(a, b, c, d)) }
fn _108(a: Datum) { _ = Datum { 0: any::<u32>() } }
fn _109() where Datum: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _110() { is::<Datum>(Datum::NIL) }
fn _111(a: Doing) { match a { Doing::Read => {} Doing::Write { 0: a } => { is::<Datum>(a) } Doing::Cas { expect: a, value: b } => { is::<Datum>(a); is::<Datum>(b) } Doing::Append { 0: a } => { is::<Datum>(a) } Doing::Put { 0: a } => { is::<Datum>(a) } Doing::Take => {} Doing::Add { 0: a } => { is::<Datum>(a) } Doing::Remove { 0: a } => { is::<Datum>(a) } Doing::Has { 0: a } => { is::<Datum>(a) } Doing::Acquire => {} Doing::Release => {} Doing::Return { 0: a } => { is::<u32>(a) } Doing::Both { other: a, value: b } => { is::<u32>(a); is::<Datum>(b) } Doing::Tree { 0: a } => { is::<TreeOp>(a) } } }
fn _112() where Doing: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _113(a: Answer) { match a { Answer::Done => {} Answer::Value { 0: a } => { is::<Datum>(a) } Answer::Differs => {} Answer::Late => {} Answer::Names { 0: a } => { is::<u16>(a) } } }
fn _114() where Answer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _115(a: Call) { _ = Call { process: any::<u32>(), key: any::<u32>(), doing: any::<Doing>(), called: any::<u64>(), returned: any::<Option<(u64, Answer)>>() } }
fn _116() where Call: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _117() { is::<Ground>(quorate_lab::check::stage::GROUND) }
fn _118(a: Stage) { is::<&Option<u32>>(&a.durable); is::<&Option<Rule>>(&a.later); is::<&Option<NodeId>>(&a.alone) }
fn _119() where Stage: Send + Sync + Nodes {}
fn _120(a: &[u8], b: &[u32]) { is::<Stage>(Stage::new(a, b)) }
fn _121(a: &mut Stage, b: u8, c: &[u8]) { Stage::group(a, b, c) }
fn _122(a: &mut Stage, b: u8, c: u32) { Stage::leads(a, b, c) }
fn _123(a: &mut Stage, b: u8, c: u32, d: bool) { Stage::role(a, b, c, d) }
fn _124(a: &mut Stage, b: u8, c: u32) { Stage::compact(a, b, c) }
fn _125(a: &mut Stage, b: u8, c: &[u32]) { Stage::log(a, b, c) }
fn _126(a: &mut Stage, b: u8, c: &[(u32, u32)]) { Stage::entries(a, b, c) }
fn _127(a: &mut Stage, b: u8, c: u32) { Stage::commit(a, b, c) }
fn _128(a: &mut Stage, b: u8, c: Option<Key>) { Stage::waits(a, b, c) }
fn _129(a: &mut Stage, b: u8, c: Option<Lease>) { Stage::lease(a, b, c) }
fn _130(a: &mut Stage, b: u8, c: Access) { Stage::access(a, b, c) }
fn _131(a: &mut Stage, b: u8, c: Held) { Stage::holds(a, b, c) }
fn _132(a: &mut Stage, b: u8, c: Ballot, d: NodeSet) { Stage::prepares(a, b, c, d) }
fn _133(a: &mut Stage, b: u8, c: &[Ballot]) { Stage::suspects(a, b, c) }
fn _134(a: &mut Stage, b: u8, c: &[Stored]) { Stage::stores(a, b, c) }
fn _135(a: &Stage, b: u8, c: &[(Index, Entry)]) { is::<quorate_lab::sim::Step<'_>>(Stage::step(a, b, c)) }
fn _136(a: u32) { is::<Command>(quorate_lab::check::stage::command(a)) }
fn _137(a: u32, b: u32) { is::<Entry>(quorate_lab::check::stage::entry(a, b)) }
const fn _138(a: u32) { is::<Option<Lease>>(quorate_lab::check::stage::lease(a)) }
fn _139() { is::<PropertyWord>(quorate_lab::check::AGREEMENT) }
fn _140() where Agreement: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
const fn _141(a: &'static PropertyWord) { is::<Agreement>(Agreement::new(a)) }
const fn _142(a: Agreement, b: Phase, c: Phase) { is::<Agreement>(Agreement::resting_on(a, b, c)) }
fn _143() { is::<PropertyWord>(quorate_lab::check::STATE_MACHINE_SAFETY) }
fn _144() where AllPrepared: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _145() where Answers: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _146(a: Ground) { is::<Answers>(Answers::new(a)) }
const fn _147(a: Answers) { is::<Answers>(Answers::one_by_one(a)) }
fn _148(a: Answers, b: Ring) { is::<Answers>(Answers::by_keepers(a, b)) }
const fn _149(a: Answers) { is::<Answers>(Answers::by_whom_it_asked(a)) }
fn _150() where ChosenStable: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
fn _151(a: Phase, b: Phase) { is::<ChosenStable>(ChosenStable::new(a, b)) }
fn _152() { is::<PropertyWord>(quorate_lab::check::COMMIT_AGREEMENT) }
fn _153() where CommitAgreement: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
const fn _154(a: Phase, b: Phase) { is::<CommitAgreement>(CommitAgreement::resting_on(a, b)) }
fn _155() where Decides: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _156(a: Ground) { is::<Decides>(Decides::new(a)) }
fn _157() { is::<PropertyWord>(quorate_lab::check::ELECTION_SAFETY) }
fn _158() where ElectionSafety: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
const fn _159(a: Phase) { is::<ElectionSafety>(ElectionSafety::new(a)) }
const fn _160(a: ElectionSafety, b: &'static PropertyWord, c: Text) { is::<ElectionSafety>(ElectionSafety::called(a, b, c)) }
fn _161(a: Calm) { _ = Calm { from: any::<Time>(), ways: any::<Span>(), asking: any::<Span>(), hasty: any::<Option<Hasty>>() } }
fn _162() where Calm: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _163(a: &Plan, b: Time, c: bool) { is::<Calm>(Calm::of(a, b, c)) }
fn _164<This: Eventually>(a: &This) { is::<&'static PropertyWord>(<This as Eventually>::word(a)) }
fn _165<This: Eventually>(a: &This) { is::<bool>(<This as Eventually>::of_clients(a)) }
fn _166<This: Eventually>(a: &mut This, b: &dyn Nodes, c: &quorate_lab::sim::Step<'_>, d: bool) { is::<bool>(<This as Eventually>::observe(a, b, c, d)) }
fn _167<This: Eventually>(a: &mut This, b: &Heard<'_>, c: Time) { <This as Eventually>::heard(a, b, c) }
fn _168<This: Eventually>(a: &This) { is::<Wait>(<This as Eventually>::wait(a)) }
fn _169<This: Eventually>(a: &This) { is::<bool>(<This as Eventually>::in_vain(a)) }
fn _170<This: Eventually>(a: &mut This, b: &dyn Nodes) { is::<Option<Witness>>(<This as Eventually>::lacks(a, b)) }
fn _171() { struct This; impl Eventually for This { fn word(self: &This) -> &'static PropertyWord { any() } fn wait(self: &This) -> Wait { any() } fn lacks(self: &mut This, _: &dyn Nodes) -> Option<Witness> { any() } } }
fn _172(a: Goals) { is::<&Vec<(Box<dyn Eventually>, Span)>>(&a.eventually); is::<&Vec<Box<dyn Sometimes>>>(&a.sometimes) }
fn _173() where Goals: Default {}
fn _174(a: Hasty) { _ = Hasty { name: any::<Text>(), after: any::<Span>(), answer: any::<Span>() } }
fn _175() where Hasty: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _176<This: Sometimes>(a: &This) { is::<&'static PropertyWord>(<This as Sometimes>::word(a)) }
fn _177<This: Sometimes>(a: &mut This, b: &dyn Nodes, c: &Inspection<'_>, d: &quorate_lab::sim::Step<'_>) { is::<bool>(<This as Sometimes>::observe(a, b, c, d)) }
fn _178<This: Sometimes>(a: &mut This, b: &Heard<'_>) { is::<Option<NodeId>>(<This as Sometimes>::heard(a, b)) }
fn _179() { struct This; impl Sometimes for This { fn word(self: &This) -> &'static PropertyWord { any() } fn observe(self: &mut This, _: &dyn Nodes, _: &Inspection<'_>, _: &quorate_lab::sim::Step<'_>) -> bool { any() } } }
fn _180(a: Wait) { match a { Wait::Nothing => {} Wait::Since { 0: a } => { is::<Time>(a) } Wait::Over => {} } }
fn _181() where Wait: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _182(a: Ground) { _ = Ground { phases: any::<&'static [(Phase, Text)]>(), epoch: any::<Epoch>(), torn: any::<Option<Text>>() } }
fn _183() where Ground: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _184(a: &Ground, b: &dyn Nodes, c: Text, d: Vec<(&'static str, Arg)>, e: Option<NodeId>, f: Option<u32>) { is::<Witness>(Ground::stuck(a, b, c, d, e, f)) }
fn _185() { is::<PropertyWord>(quorate_lab::check::LEADER_APPEND_ONLY) }
fn _186() where LeaderAppendOnly: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
const fn _187() { is::<LeaderAppendOnly>(LeaderAppendOnly::new()) }
fn _188() { is::<PropertyWord>(quorate_lab::check::LEADER_COMPLETENESS) }
fn _189() where LeaderCompleteness: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
const fn _190(a: Phase, b: Phase) { is::<LeaderCompleteness>(LeaderCompleteness::new(a, b)) }
fn _191() where Leads: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _192(a: Ground, b: Phase) { is::<Leads>(Leads::new(a, b)) }
fn _193() { is::<PropertyWord>(quorate_lab::check::LEASE_EXCLUSION) }
fn _194() where LeaseExclusion: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _195() { is::<LeaseExclusion>(LeaseExclusion::new()) }
fn _196(a: Phase) { is::<LeaseExclusion>(LeaseExclusion::by_quorum(a)) }
fn _197() { is::<PropertyWord>(quorate_lab::check::NO_LATE_WRITES) }
fn _198() where NoLateWrites: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _199() { is::<NoLateWrites>(NoLateWrites::new()) }
fn _200() where LockForEach: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _201(a: Ground) { is::<LockForEach>(LockForEach::new(a)) }
fn _202() where LockGranted: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _203(a: Ground) { is::<LockGranted>(LockGranted::new(a)) }
fn _204() { is::<PropertyWord>(quorate_lab::check::LOG_MATCHING) }
fn _205() where LogMatching: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
const fn _206() { is::<LogMatching>(LogMatching::new()) }
fn _207(a: &[Operation], b: Time, c: &std::collections::BTreeSet<(Key, Value)>) { is::<Vec<u32>>(quorate_lab::check::lost(a, b, c)) }
fn _208() { is::<PropertyWord>(quorate_lab::check::LINEARIZABLE) }
fn _209() where Monitor: Observer {}
fn _210(a: Vec<Box<dyn Property>>) { is::<Monitor>(Monitor::new(a)) }
fn _211(a: Monitor, b: Model) { is::<Monitor>(Monitor::with_clients(a, b)) }
fn _212(a: Monitor, b: Goals, c: Calm) { is::<Monitor>(Monitor::with_goals(a, b, c)) }
fn _213(a: Monitor, b: impl Fn(&str) -> bool) { is::<Monitor>(Monitor::without_promise(a, b)) }
fn _214(a: &mut Monitor) { Monitor::settle(a) }
fn _215() { is::<PropertyWord>(quorate_lab::check::MUTUAL_EXCLUSION) }
fn _216() where MutualExclusion: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _217() { is::<MutualExclusion>(MutualExclusion::new()) }
fn _218() where NoGap: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
const fn _219() { is::<NoGap>(NoGap::new()) }
fn _220() where NoNeedlessAbort: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _221() where NoReversal: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _222() where P2c: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
fn _223(a: Phase) { is::<P2c>(P2c::new(a)) }
fn _224(a: Answered) { _ = Answered {  } }
fn _225() where Answered: Send + Sync + Clone + Copy + std::fmt::Debug + Default + Sometimes {}
fn _226(a: Contended) { _ = Contended {  } }
fn _227() where Contended: Send + Sync + Clone + Copy + std::fmt::Debug + Default + Sometimes {}
fn _228() where KnownToAll: Send + Sync + Clone + std::fmt::Debug + Default + Sometimes {}
fn _229() where LeaderReplaced: Send + Sync + Clone + Copy + std::fmt::Debug + Default + Sometimes {}
fn _230() where Point: Send + Sync + Clone + Copy + std::fmt::Debug + Sometimes {}
const fn _231(a: &'static PropertyWord, b: fn(&Inspection<'_>, &quorate_lab::sim::Step<'_>) -> bool) { is::<Point>(Point::new(a, b)) }
fn _232(a: &Inspection<'_>, b: &quorate_lab::sim::Step<'_>) { is::<bool>(Point::decides_command(a, b)) }
fn _233(a: &Inspection<'_>, b: &quorate_lab::sim::Step<'_>) { is::<bool>(Point::decides_noop(a, b)) }
fn _234() { is::<Point>(Point::leader_elected()) }
fn _235(a: bool) { is::<Point>(Point::decided(a)) }
fn _236() { is::<Point>(Point::lock_granted()) }
fn _237() { is::<Point>(Point::written()) }
fn _238() { is::<Point>(Point::transaction_committed()) }
fn _239() { is::<Point>(Point::transaction_aborted()) }
fn _240() where Serializable: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _241() where Settles: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _242(a: Ground) { is::<Settles>(Settles::new(a)) }
fn _243() where Spreads: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _244(a: Ground, b: NodeSet) { is::<Spreads>(Spreads::new(a, b)) }
fn _245() where StaleRead: Send + Sync + Clone + std::fmt::Debug + Default + Sometimes {}
fn _246() { is::<StaleRead>(StaleRead::new()) }
fn _247() where Validity: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
fn _248() { is::<Validity>(Validity::new()) }
fn _249() where Versions: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
fn _250() where Written: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default {}
fn _251(a: &mut Written, b: &dyn Nodes, c: &quorate_lab::sim::Step<'_>) { is::<Option<Held>>(Written::notice(a, b, c)) }
fn _252<This: Property>(a: &This) { is::<&'static PropertyWord>(<This as Property>::word(a)) }
fn _253<This: Property>(a: &mut This, b: &dyn Nodes, c: &quorate_lab::sim::Step<'_>) { is::<Option<Witness>>(<This as Property>::observe(a, b, c)) }
fn _254<This: Memory>(a: &This) { is::<Box<dyn Property>>(<This as Memory>::boxed(a)) }
fn _255<This: Memory>(a: &This, b: &mut dyn std::hash::Hasher) { <This as Memory>::remember(a, b) }
fn _256() { struct This; impl Memory for This { fn boxed(self: &This) -> Box<dyn Property> { any() } fn remember(self: &This, _: &mut dyn std::hash::Hasher) { any() } } }
fn _257() where Bounded: System {}
fn _258<P: Protocol>(a: &Rule, b: &Settings, c: Vec<Box<dyn Property>>, d: Option<Model>, e: Bounds) { is::<Bounded>(Bounded::new::<P>(a, b, c, d, e)) }
fn _259(a: &Bounded) { is::<&'static Spec>(Bounded::spec(a)) }
fn _260(a: Bounds) { _ = Bounds { losses: any::<u8>(), duplicates: any::<u8>(), crashes: any::<u8>(), timeouts: any::<u8>(), requests: any::<u8>(), reads: any::<u8>(), in_flight: any::<u8>() } }
fn _261() where Bounds: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _262() { is::<Bounds>(Bounds::USUAL) }
fn _263(a: Choice) { match a { Choice::Deliver { message: a } => { is::<MessageName>(a) } Choice::Lose { message: a } => { is::<MessageName>(a) } Choice::Duplicate { message: a } => { is::<MessageName>(a) } Choice::Timeout { node: a, timer: b } => { is::<NodeId>(a); is::<u8>(b) } Choice::Crash { node: a } => { is::<NodeId>(a) } Choice::Restart { node: a } => { is::<NodeId>(a) } Choice::Request { node: a, op: b } => { is::<NodeId>(a); is::<Op>(b) } } }
fn _264() where Choice: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _265() { is::<&str>(quorate_lab::explore::ACCEPTORS) }
fn _266(a: Constant) { _ = Constant { id: any::<&'static str>(), help: any::<Text>(), least: any::<u32>(), most: any::<u32>(), default: any::<u32>() } }
fn _267() where Constant: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _268() where Constants: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _269(a: &quorate_lab::explore::Model, b: &str, c: &[&str]) { is::<Result<Constants, Refusal>>(Constants::read(a, b, c)) }
const fn _270(a: &Constants) { is::<&'static str>(Constants::model(a)) }
fn _271(a: &Constants, b: &str) { is::<u32>(Constants::get(a, b)) }
fn _272(a: &Constants) { is::<&[(&'static str, u32)]>(Constants::numbers(a)) }
fn _273(a: &Constants, b: usize) { is::<Quorums>(Constants::quorums(a, b)) }
fn _274(a: Refusal) { match a { Refusal::Model { name: a } => { is::<String>(a) } Refusal::Unknown { name: a, known: b } => { is::<String>(a); is::<String>(b) } Refusal::Twice { name: a } => { is::<String>(a) } Refusal::Number { name: a, least: b, most: c, found: d } => { is::<String>(a); is::<u32>(b); is::<u32>(c); is::<String>(d) } Refusal::Weights { found: a, most: b } => { is::<String>(a); is::<u32>(b) } Refusal::Quorums { text: a, acceptors: b } => { is::<String>(a); is::<usize>(b) } Refusal::Other { theirs: a, own: b } => { is::<&'static str>(a); is::<&'static str>(b) } Refusal::NoQuorum => {} Refusal::Renamings { many: a, most: b } => { is::<u64>(a); is::<u64>(b) } Refusal::NoSymmetry => {} Refusal::ManyQuorums { many: a } => { is::<usize>(a) } } }
fn _275() where Refusal: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error {}
fn _276(a: &Refusal, b: Lang) { is::<String>(Refusal::sentence(a, b)) }
fn _277(a: Counts) { _ = Counts { generated: any::<u64>(), distinct: any::<u64>(), depth: any::<u32>(), waiting: any::<u64>(), outside: any::<u64>() } }
fn _278() where Counts: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _279() where Explorer: std::fmt::Debug {}
fn _280(a: Box<dyn System>, b: Limits) { is::<Result<Explorer, Refusal>>(Explorer::begin(a, b)) }
fn _281(a: Box<dyn System>, b: Limits) { is::<Explorer>(Explorer::new(a, b)) }
fn _282(a: &mut Explorer, b: u64) { is::<Progress>(Explorer::advance(a, b)) }
const fn _283(a: &Explorer) { is::<Progress>(Explorer::progress(a)) }
fn _284(a: &Explorer, b: Lang) { is::<String>(Explorer::sentence(a, b)) }
fn _285(a: &Explorer) { is::<Counts>(Explorer::counts(a)) }
fn _286(a: &Explorer) { is::<usize>(Explorer::bytes(a)) }
const fn _287(a: &Explorer) { is::<bool>(Explorer::symmetry(a)) }
fn _288(a: &Explorer) { is::<&dyn System>(Explorer::system(a)) }
fn _289(a: &Explorer) { is::<&[quorate_lab::explore::Property]>(Explorer::properties(a)) }
fn _290(a: &Explorer) { is::<&[Found]>(Explorer::found(a)) }
fn _291(a: &Explorer) { is::<Option<Found>>(Explorer::violation(a)) }
fn _292(a: &mut Explorer, b: u32) { is::<Vec<Step>>(Explorer::path(a, b)) }
fn _293(a: &mut Explorer, b: &[Step]) { is::<Option<Vec<Choice>>>(Explorer::walk(a, b)) }
fn _294(a: &Explorer, b: Action, c: Lang) { is::<String>(Explorer::action(a, b, c)) }
fn _295(a: &Explorer, b: &[u64], c: Lang) { is::<String>(Explorer::show(a, b, c)) }
fn _296(a: Found) { _ = Found { property: any::<usize>(), state: any::<u32>() } }
fn _297() where Found: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _298(a: Limits) { _ = Limits { memory: any::<usize>(), symmetry: any::<bool>(), go_on: any::<bool>() } }
fn _299() where Limits: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _300(a: Progress) { match a { Progress::Running => {} Progress::Complete => {} Progress::Bounded => {} Progress::Violated => {} Progress::OutOfMemory => {} } }
fn _301() where Progress: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _302(a: Step) { _ = Step { action: any::<Option<Action>>(), state: any::<Box<[u64]>>() } }
fn _303() where Step: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _304() { is::<&[quorate_lab::explore::Model]>(quorate_lab::explore::MODELS) }
fn _305(a: quorate_lab::explore::Model) { is::<&&'static str>(&a.id); is::<&Text>(&a.name); is::<&Text>(&a.summary); is::<&&'static str>(&a.source); is::<&&'static [Constant]>(&a.constants); is::<&&'static [&'static str]>(&a.quorums); is::<&Option<Text>>(&a.symmetry) }
fn _306() where quorate_lab::explore::Model: Send + Sync + std::fmt::Debug {}
fn _307(a: &quorate_lab::explore::Model, b: &Constants) { is::<Result<Box<dyn System>, Refusal>>(quorate_lab::explore::Model::build(a, b)) }
fn _308(a: &str) { is::<Option<&'static quorate_lab::explore::Model>>(quorate_lab::explore::model(a)) }
fn _309() where Quorums: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + Default + std::fmt::Display {}
fn _310(a: &[u8], b: u32) { is::<Result<Quorums, Refusal>>(Quorums::weighted(a, b)) }
fn _311(a: usize) { is::<Result<Quorums, Refusal>>(Quorums::majorities(a)) }
fn _312(a: &str, b: usize) { is::<Result<Quorums, Refusal>>(Quorums::parse(a, b)) }
fn _313(a: &Quorums) { is::<&[u32]>(Quorums::sets(a)) }
fn _314(a: &Quorums, b: u32) { is::<bool>(Quorums::within(a, b)) }
fn _315(a: &Quorums, b: u32) { is::<u64>(Quorums::count_within(a, b)) }
fn _316(a: &Quorums, b: &[u8]) { is::<bool>(Quorums::keeps(a, b)) }
fn _317() { is::<usize>(quorate_lab::explore::SETS_MAX) }
fn _318(a: Expect) { match a { Expect::Always => {} Expect::Sometimes => {} } }
fn _319() where Expect: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _320() where Next: Send + Sync + std::fmt::Debug + Default {}
const fn _321(a: usize) { is::<Next>(Next::new(a)) }
fn _322(a: &mut Next, b: Action, c: &[u64]) { is::<&mut [u64]>(Next::step(a, b, c)) }
fn _323(a: &mut Next, b: Action, c: &[u64], d: u64) { is::<&mut [u64]>(Next::steps(a, b, c, d)) }
const fn _324(a: &mut Next) { Next::outside(a) }
fn _325() { is::<usize>(quorate_lab::explore::PROPERTIES_MAX) }
fn _326(a: quorate_lab::explore::Property) { _ = quorate_lab::explore::Property { expect: any::<Expect>(), word: any::<&'static PropertyWord>() } }
fn _327() where quorate_lab::explore::Property: Send + Sync + Clone + Copy + std::fmt::Debug {}
const fn _328(a: &'static PropertyWord) { is::<quorate_lab::explore::Property>(quorate_lab::explore::Property::always(a)) }
const fn _329(a: &'static PropertyWord) { is::<quorate_lab::explore::Property>(quorate_lab::explore::Property::sometimes(a)) }
fn _330(a: Symmetry) { match a { Symmetry::Nothing => {} Symmetry::Tried { 0: a } => { is::<usize>(a) } Symmetry::Sorted => {} Symmetry::TooMany { many: a, most: b } => { is::<u64>(a); is::<u64>(b) } } }
fn _331() where Symmetry: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _332<This: System>(a: &This) { is::<usize>(<This as System>::width(a)) }
fn _333<This: System>(a: &mut This, b: &mut Next) { <This as System>::initial(a, b) }
fn _334<This: System>(a: &mut This, b: &[u64], c: &mut Next) { <This as System>::successors(a, b, c) }
fn _335<This: System>(a: &This) { is::<&[quorate_lab::explore::Property]>(<This as System>::properties(a)) }
fn _336<This: System>(a: &mut This, b: &[u64]) { is::<u32>(<This as System>::noted(a, b)) }
fn _337<This: System>(a: &This) { is::<Symmetry>(<This as System>::symmetry(a)) }
fn _338<This: System>(a: &This, b: usize, c: &[u64], d: &mut [u64]) { <This as System>::renamed(a, b, c, d) }
fn _339<This: System>(a: &This, b: &[u64], c: &mut [u64]) { <This as System>::sorted(a, b, c) }
fn _340<This: System>(a: &This, b: Action, c: Lang) { is::<String>(<This as System>::action(a, b, c)) }
fn _341<This: System>(a: &This, b: &[u64], c: Lang) { is::<String>(<This as System>::show(a, b, c)) }
fn _342<This: System>(a: &mut This, b: &[Action]) { is::<Option<Vec<Choice>>>(<This as System>::walk(a, b)) }
fn _343<This: System>(a: &This) { is::<usize>(<This as System>::bytes(a)) }
fn _344() { struct This; impl System for This { fn width(self: &This) -> usize { any() } fn initial(self: &mut This, _: &mut Next) { any() } fn successors(self: &mut This, _: &[u64], _: &mut Next) { any() } fn properties(self: &This) -> &[quorate_lab::explore::Property] { any() } fn noted(self: &mut This, _: &[u64]) -> u32 { any() } fn action(self: &This, _: Action, _: Lang) -> String { any() } fn show(self: &This, _: &[u64], _: Lang) -> String { any() } } }
fn _345() where Kv: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _346(a: &mut Kv, b: &Command) { is::<Outcome>(Kv::apply(a, b)) }
fn _347(a: &Kv, b: Op) { is::<Option<Outcome>>(Kv::read(a, b)) }
fn _348(a: &mut Kv, b: RequestId) { Kv::note(a, b) }
fn _349(a: &Kv, b: Key) { is::<Option<Value>>(Kv::get(a, b)) }
fn _350(a: &Kv, b: Key, c: u32) { is::<Option<Option<Value>>>(Kv::get_at(a, b, c)) }
const fn _351(a: &Kv) { is::<u32>(Kv::version(a)) }
const fn _352(a: &Kv) { is::<u32>(Kv::watermark(a)) }
fn _353(a: &Kv) { is::<_>(Kv::registers(a)) }
fn _354(a: &Kv, b: RequestId) { is::<bool>(Kv::has_applied(a, b)) }
fn _355(a: &Kv, b: RequestId, c: Op) { is::<Option<Outcome>>(Kv::answer(a, b, c)) }
fn _356(a: &Kv) { is::<&quorate_lab::machines::Sessions>(Kv::sessions(a)) }
fn _357() { is::<u32>(quorate_lab::machines::VERSIONS_KEPT) }
fn _358(a: Lock) { is::<&u32>(&a.token); is::<&Option<ClientId>>(&a.holder); is::<&u32>(&a.until_ms) }
fn _359() where Lock: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _360() where Locks: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _361(a: Span, b: u32) { is::<Locks>(Locks::new(a, b)) }
const fn _362(a: Locks, b: bool, c: bool) { is::<Locks>(Locks::mistaken(a, b, c)) }
fn _363(a: &mut Locks, b: &Command) { is::<Outcome>(Locks::apply(a, b)) }
fn _364(a: &Locks, b: RequestId, c: Op) { is::<Option<Outcome>>(Locks::answer(a, b, c)) }
const fn _365(a: &Locks) { is::<u32>(Locks::clock_ms(a)) }
fn _366(a: &Locks) { is::<_>(Locks::locks(a)) }
fn _367(a: &Locks, b: Key) { is::<Option<Lock>>(Locks::get(a, b)) }
const fn _368(a: &Locks, b: &Lock) { is::<bool>(Locks::is_held(a, b)) }
fn _369(a: &mut Locks, b: RequestId) { Locks::note(a, b) }
fn _370(a: &Locks) { is::<&quorate_lab::machines::Sessions>(Locks::sessions(a)) }
fn _371() where LogClock: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _372(a: &mut LogClock, b: &Machine, c: Op, d: LocalTime) { is::<Option<Command>>(LogClock::stamp(a, b, c, d)) }
fn _373() { is::<Setting>(quorate_lab::machines::MACHINE) }
fn _374(a: Machine) { match a { Machine::Kv { 0: a } => { is::<Kv>(a) } Machine::Register { 0: a } => { is::<Kv>(a) } Machine::Locks { 0: a } => { is::<Locks>(a) } Machine::Tree { 0: a } => { is::<Namespace>(a) } Machine::Shard { 0: a } => { is::<Shard>(a) } } }
fn _375() where Machine: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _376(a: MachineSetup) { is::<Machine>(Machine::new(a)) }
fn _377(a: &mut Machine, b: &Command) { is::<Outcome>(Machine::apply(a, b)) }
fn _378(a: &Machine, b: RequestId, c: Op) { is::<Option<Outcome>>(Machine::answer(a, b, c)) }
fn _379(a: &Machine, b: Op) { is::<Option<Outcome>>(Machine::read(a, b)) }
const fn _380(a: &Machine) { is::<Option<&Locks>>(Machine::locks(a)) }
const fn _381(a: &Machine) { is::<Option<&Shard>>(Machine::shard(a)) }
fn _382(a: &Machine) { is::<&quorate_lab::machines::Sessions>(Machine::sessions(a)) }
fn _383(a: &Machine) { is::<u32>(Machine::bytes(a)) }
fn _384(a: &mut Machine, b: RequestId) { Machine::note(a, b) }
fn _385(a: &Machine, b: RequestId) { is::<bool>(Machine::has_applied(a, b)) }
fn _386(a: &Machine, b: &mut Vec<Cell>) { Machine::cells(a, b) }
fn _387(a: MachineKind) { match a { MachineKind::Kv => {} MachineKind::Register => {} MachineKind::Locks => {} MachineKind::Tree => {} MachineKind::Shard => {} } }
fn _388() where MachineKind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _389(a: &Settings) { is::<MachineKind>(MachineKind::of(a)) }
fn _390(a: MachineSetup) { _ = MachineSetup { kind: any::<MachineKind>(), lease: any::<Span>(), first_token: any::<u32>(), careless: any::<bool>(), same_token: any::<bool>(), partition: any::<Partition>() } }
fn _391() where MachineSetup: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _392(a: &Settings) { is::<MachineSetup>(MachineSetup::of(a)) }
fn _393(a: Offered) { match a { Offered::Kv => {} Offered::Register => {} Offered::Locks => {} Offered::Tree => {} } }
fn _394() where Offered: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _395() { is::<SettingKind>(Offered::KIND) }
fn _396(a: Offered) { is::<Text>(Offered::name(a)) }
fn _397(a: Item) { match a { Item::Dir => {} Item::File { 0: a } => { is::<Option<Value>>(a) } } }
fn _398() where Item: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _399() where Namespace: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _400(a: &mut Namespace, b: &Command) { is::<Outcome>(Namespace::apply(a, b)) }
fn _401(a: &Namespace) { is::<_>(Namespace::items(a)) }
fn _402(a: &Namespace, b: Op) { is::<Option<Outcome>>(Namespace::read(a, b)) }
fn _403(a: &Namespace, b: RequestId, c: Op) { is::<Option<Outcome>>(Namespace::answer(a, b, c)) }
fn _404(a: &mut Namespace, b: RequestId) { Namespace::note(a, b) }
fn _405(a: &Namespace) { is::<&quorate_lab::machines::Sessions>(Namespace::sessions(a)) }
fn _406() where quorate_lab::machines::Sessions: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _407(a: &quorate_lab::machines::Sessions, b: &Log, c: Index) { is::<quorate_lab::machines::Sessions>(quorate_lab::machines::Sessions::and_logged(a, b, c)) }
fn _408(a: &mut quorate_lab::machines::Sessions, b: RequestId) { is::<bool>(quorate_lab::machines::Sessions::insert(a, b)) }
fn _409(a: &quorate_lab::machines::Sessions) { is::<u32>(quorate_lab::machines::Sessions::bytes(a)) }
fn _410(a: &quorate_lab::machines::Sessions, b: RequestId) { is::<bool>(quorate_lab::machines::Sessions::contains(a, b)) }
fn _411(a: Partition) { _ = Partition { place: any::<u8>(), count: any::<u8>(), nodes: any::<NodeSet>(), heads: any::<[NodeId; 4]>() } }
fn _412() where Partition: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _413(a: &Partition, b: Key) { is::<u8>(Partition::owner(a, b)) }
fn _414(a: &Partition, b: Op) { is::<[Option<Key>; 2]>(Partition::local(a, b)) }
fn _415(a: &Partition, b: Op) { is::<Option<(u8, u8)>>(Partition::spans(a, b)) }
fn _416(a: &Partition, b: &Command) { is::<Option<Ballot>>(Partition::number(a, b)) }
const fn _417(a: Ballot) { is::<RequestId>(Partition::request(a)) }
fn _418(a: &Partition, b: Ballot) { is::<Option<u8>>(Partition::coordinator(a, b)) }
fn _419(a: &Partition, b: Ballot) { is::<bool>(Partition::coordinates(a, b)) }
fn _420() { is::<usize>(quorate_lab::machines::SHARDS_MAX) }
fn _421() where Shard: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _422(a: Partition) { is::<Shard>(Shard::new(a)) }
const fn _423(a: &Shard) { is::<&Partition>(Shard::partition(a)) }
fn _424(a: &mut Shard, b: &Command) { is::<Outcome>(Shard::apply(a, b)) }
fn _425(a: &Shard, b: RequestId, c: Op) { is::<Option<Outcome>>(Shard::answer(a, b, c)) }
fn _426(a: &Shard, b: Op) { is::<Option<Outcome>>(Shard::read(a, b)) }
fn _427(a: &Shard, b: Key) { is::<Option<Value>>(Shard::get(a, b)) }
fn _428(a: &Shard, b: Key) { is::<Option<&Transaction>>(Shard::holder(a, b)) }
fn _429(a: &Shard, b: Ballot) { is::<Option<bool>>(Shard::outcome(a, b)) }
fn _430(a: &Shard) { is::<&[Transaction]>(Shard::prepared(a)) }
fn _431(a: &Shard) { is::<&[Stored]>(Shard::stored(a)) }
fn _432(a: &Shard) { is::<&quorate_lab::machines::Sessions>(Shard::sessions(a)) }
fn _433(a: &mut Shard, b: RequestId) { Shard::note(a, b) }
const fn _434<M: 'static, T: Packed>(a: fn(&'static M) -> T) { is::<ArgKind>(quorate_lab::model::declare::kind::<M, T>(a)) }
const fn _435(a: std::ops::RangeInclusive<u64>, b: std::ops::RangeInclusive<u64>) { is::<SettingKind>(quorate_lab::model::declare::range(a, b)) }
const fn _436(a: std::ops::RangeInclusive<u64>, b: u64) { is::<SettingKind>(quorate_lab::model::declare::span(a, b)) }
const fn _437(a: std::ops::RangeInclusive<u32>, b: u32) { is::<SettingKind>(quorate_lab::model::declare::number(a, b)) }
const fn _438(a: bool) { is::<SettingKind>(quorate_lab::model::declare::switch(a)) }
fn _439<This: Settable>(a: SettingValue) { is::<Option<This>>(<This as Settable>::of(a)) }
fn _440<T: Settable>(a: &Settings, b: &str) { is::<T>(quorate_lab::model::declare::set::<T>(a, b)) }
fn _441(a: Arc) { match a { Arc::Shown => {} Arc::Hidden => {} } }
fn _442() where Arc: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _443(a: Place) { match a { Place::Disk => {} Place::Memory => {} } }
fn _444() where Place: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _445(a: Marks) { _ = Marks { list: any::<&'static str>(), comma: any::<&'static str>(), semicolon: any::<&'static str>(), colon: any::<&'static str>(), stop: any::<&'static str>(), space: any::<&'static str>() } }
fn _446() where Marks: Send + Sync + std::fmt::Debug {}
fn _447(a: Lang) { match a { Lang::En => {} Lang::Zh => {} } }
fn _448() where Lang: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _449() { is::<&'static [Lang]>(Lang::ALL) }
fn _450() { is::<&'static [&'static str]>(Lang::CODES) }
const fn _451(a: Lang) { is::<&'static str>(Lang::tag(a)) }
const fn _452(a: Lang) { is::<(&'static str, &'static str)>(Lang::label(a)) }
const fn _453(a: Lang) { is::<&'static Marks>(Lang::marks(a)) }
const fn _454(a: Lang) { is::<&'static str>(Lang::code(a)) }
fn _455(a: &str) { is::<Option<Lang>>(Lang::of(a)) }
fn _456(a: Lang) { is::<Lang>(Lang::next(a)) }
fn _457(a: Text) { _ = Text { en: any::<&'static str>(), zh: any::<&'static str>() } }
fn _458() where Text: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Said {}
const fn _459(a: &'static str) { is::<Text>(Text::same(a)) }
const fn _460(a: Text, b: Lang) { is::<&'static str>(Text::get(a, b)) }
const fn _461(a: &'static str, b: &'static str) { is::<Text>(Text::new(a, b)) }
fn _462(a: &Text, b: Lang, c: &[(&str, &dyn Said)]) { is::<String>(Text::with(a, b, c)) }
fn _463<This: Said>(a: &This, b: &mut String, c: Lang) { <This as Said>::say(a, b, c) }
fn _464() { struct This; impl Said for This { fn say(self: &This, _: &mut String, _: Lang) { any() } } }
const fn _465(a: &str) { is::<usize>(quorate_lab::model::lang::count(a)) }
const fn _466<const N: usize>(a: &'static str) { is::<[&'static str; N]>(quorate_lab::model::lang::lines::<N>(a)) }
const fn _467(a: &[&'static str], b: &str) { is::<&'static str>(quorate_lab::model::lang::translated(a, b)) }
const fn _468<const N: usize>(a: &str) { is::<[u8; N]>(quorate_lab::model::lang::bytes::<N>(a)) }
fn _469() where Ballot: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Display + std::fmt::Debug + From<Term> + Packed {}
fn _470() { is::<Ballot>(Ballot::ZERO) }
const fn _471(a: u32, b: NodeId) { is::<Ballot>(Ballot::new(a, b)) }
const fn _472(a: Term) { is::<Ballot>(Ballot::of_term(a)) }
const fn _473(a: Ballot) { is::<u32>(Ballot::round(a)) }
const fn _474(a: Ballot) { is::<NodeId>(Ballot::node(a)) }
const fn _475(a: Ballot) { is::<u32>(Ballot::bits(a)) }
const fn _476(a: u32) { is::<Ballot>(Ballot::from_bits(a)) }
fn _477(a: Ballot, b: usize) { is::<Index>(Ballot::slot(a, b)) }
fn _478(a: Index, b: usize) { is::<Ballot>(Ballot::of_slot(a, b)) }
fn _479(a: Cell) { _ = Cell { group: any::<Text>(), name: any::<Arg>(), value: any::<Arg>(), version: any::<Option<Arg>>(), state: any::<CellState>() } }
fn _480() where Cell: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _481(a: CellState) { match a { CellState::Settled => {} CellState::Pending => {} CellState::Refused => {} } }
fn _482() where CellState: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _483(a: Expr) { match a { Expr::Node { 0: a } => { is::<NodeId>(a) } Expr::Choose { 0: a, 1: b } => { is::<usize>(a); is::<Vec<Expr>>(b) } } }
fn _484() where Expr: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + std::fmt::Display {}
fn _485(a: usize, b: Vec<Expr>) { is::<Expr>(Expr::choose(a, b)) }
fn _486(a: Vec<Expr>) { is::<Expr>(Expr::any(a)) }
fn _487(a: Vec<Expr>) { is::<Expr>(Expr::all(a)) }
fn _488(a: Vec<Expr>) { is::<Expr>(Expr::majority(a)) }
fn _489(a: &Expr) { is::<Expr>(Expr::dual(a)) }
fn _490(a: &Expr, b: NodeSet) { is::<bool>(Expr::is_quorum(a, b)) }
fn _491(a: &Expr, b: NodeSet) { is::<NodeSet>(Expr::nearest(a, b)) }
fn _492(a: &Expr) { is::<NodeSet>(Expr::nodes(a)) }
fn _493(a: &str, b: usize) { is::<Result<Expr, SpecError>>(Expr::parse(a, b)) }
fn _494(a: Figure) { _ = Figure { name: any::<Text>(), predicted: any::<Option<Arg>>(), measured: any::<Option<Arg>>(), agrees: any::<Option<bool>>() } }
fn _495() where Figure: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _496() where Fingerprint: Send + Sync + Clone + Copy + std::fmt::Debug + Default + std::hash::Hasher {}
const fn _497(a: u64) { is::<Fingerprint>(Fingerprint::after(a)) }
fn _498() { is::<usize>(quorate_lab::model::NODES_MAX) }
fn _499(a: NodeId) { _ = NodeId { 0: any::<u8>() } }
fn _500() where NodeId: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + serde::Serialize + std::fmt::Display + std::fmt::Debug + Packed {}
const fn _501(a: NodeId) { is::<usize>(NodeId::index(a)) }
const fn _502(a: usize) { is::<NodeId>(NodeId::at(a)) }
fn _503(a: usize) { is::<_>(NodeId::all(a)) }
fn _504(a: &str) { is::<Option<NodeId>>(NodeId::parse(a)) }
fn _505() where NodeSet: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + FromIterator<NodeId> + std::fmt::Display + std::fmt::Debug + serde::Serialize {}
fn _506() { is::<NodeSet>(NodeSet::EMPTY) }
const fn _507(a: usize) { is::<NodeSet>(NodeSet::full(a)) }
const fn _508(a: NodeId) { is::<NodeSet>(NodeSet::only(a)) }
const fn _509(a: u128) { is::<NodeSet>(NodeSet::from_bits(a)) }
const fn _510(a: NodeSet) { is::<u128>(NodeSet::bits(a)) }
const fn _511(a: &mut NodeSet, b: NodeId) { is::<bool>(NodeSet::insert(a, b)) }
const fn _512(a: &mut NodeSet, b: NodeId) { is::<bool>(NodeSet::remove(a, b)) }
const fn _513(a: NodeSet, b: NodeId) { is::<bool>(NodeSet::contains(a, b)) }
const fn _514(a: NodeSet) { is::<usize>(NodeSet::len(a)) }
const fn _515(a: NodeSet) { is::<bool>(NodeSet::is_empty(a)) }
fn _516(a: NodeSet) { is::<_>(NodeSet::iter(a)) }
const fn _517(a: NodeSet, b: NodeSet) { is::<NodeSet>(NodeSet::and(a, b)) }
const fn _518(a: NodeSet, b: NodeSet) { is::<NodeSet>(NodeSet::or(a, b)) }
const fn _519(a: NodeSet, b: NodeSet) { is::<NodeSet>(NodeSet::minus(a, b)) }
fn _520(a: Index) { _ = Index { 0: any::<u32>() } }
fn _521() where Index: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::ops::Add<u32> + std::ops::AddAssign<u32> + std::ops::Sub<u32> + std::ops::Sub + std::fmt::Display + std::fmt::Debug + Packed {}
fn _522() { is::<Index>(Index::MAX) }
const fn _523(a: Index) { is::<Index>(Index::before(a)) }
fn _524(a: Index, b: u32) { is::<Option<Index>>(Index::checked_add(a, b)) }
const fn _525(a: Index, b: Index) { is::<u32>(Index::since(a, b)) }
fn _526(a: Index, b: Index) { is::<_>(Index::through(a, b)) }
fn _527(a: Index) { is::<_>(Index::onward(a)) }
fn _528(a: Access) { _ = Access { count: any::<u32>(), key: any::<Key>(), by: any::<NodeId>(), token: any::<u32>(), writes: any::<bool>() } }
fn _529() where Access: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _530(a: Field) { _ = Field { name: any::<Text>(), value: any::<Arg>(), durable: any::<bool>() } }
fn _531() where Field: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _532(a: Gathering) { _ = Gathering { phase: any::<u8>(), epoch: any::<u32>(), yes: any::<NodeSet>(), no: any::<NodeSet>() } }
fn _533() where Gathering: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _534(a: Held) { _ = Held { key: any::<Key>(), version: any::<Ballot>(), from: any::<Ballot>(), by: any::<RequestId>(), value: any::<Option<Value>>() } }
fn _535() where Held: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _536(a: Inspection<'static>) { is::<&u8>(&a.role); is::<&u32>(&a.epoch); is::<&bool>(&a.leads); is::<&Option<&Log>>(&a.log); is::<&Option<&std::collections::BTreeMap<Index, Entry>>>(&a.beyond); is::<&Index>(&a.commit); is::<&Option<Ballot>>(&a.promised); is::<&Option<(Ballot, Command)>>(&a.accepted); is::<&Option<(Ballot, Command)>>(&a.proposed); is::<&Option<Command>>(&a.decided); is::<&Option<Key>>(&a.waits); is::<&Option<Lease>>(&a.lease); is::<&Option<Access>>(&a.access); is::<&&[Version]>(&a.versions); is::<&&[(NodeId, Version)]>(&a.hints); is::<&u32>(&a.overruled); is::<&Option<i64>>(&a.level); is::<&Option<Mass>>(&a.mass); is::<&&[Transaction]>(&a.transactions); is::<&NodeSet>(&a.group); is::<&&[Stored]>(&a.stored); is::<&&[Ballot]>(&a.suspected); is::<&Option<&Witness>>(&a.defect) }
fn _537() where Inspection<'static>: Send + Sync + Clone + Copy + std::fmt::Debug + Default {}
fn _538(a: &Inspection<'_>, b: Index) { is::<Option<Entry>>(<Inspection<'_>>::held(a, b)) }
fn _539(a: &Inspection<'_>) { is::<Index>(<Inspection<'_>>::last_held(a)) }
fn _540(a: Lease) { _ = Lease { key: any::<Key>(), token: any::<u32>(), until: any::<LocalTime>(), over: any::<bool>(), writes: any::<u32>() } }
fn _541() where Lease: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _542(a: &Lease, b: LocalTime) { is::<bool>(Lease::lasts(a, b)) }
fn _543(a: Mass) { _ = Mass { held: any::<i64>(), weight: any::<i64>(), missed: any::<u32>() } }
fn _544() where Mass: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _545() { is::<i64>(Mass::UNIT) }
fn _546(a: Base) { _ = Base { index: any::<Index>(), term: any::<Term>(), chain: any::<u64>() } }
fn _547() where Base: Send + Sync + Clone + Copy + PartialEq + Eq + std::hash::Hash + Default + std::fmt::Debug {}
fn _548(a: Entry) { _ = Entry { term: any::<Term>(), command: any::<Command>() } }
fn _549() where Entry: Send + Sync + Clone + Copy + PartialEq + Eq + std::hash::Hash + std::fmt::Debug + Default + From<Command> {}
fn _550() { is::<u32>(Entry::BYTES) }
fn _551(a: EntryId) { _ = EntryId { term: any::<Term>(), index: any::<Index>() } }
fn _552() where EntryId: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + std::fmt::Debug + Default {}
fn _553() where Log: Send + Sync + Clone + Default + FromIterator<Entry> + PartialEq + Eq + std::hash::Hash + std::fmt::Debug {}
fn _554(a: impl IntoIterator<Item = Term>) { is::<Log>(Log::of_terms(a)) }
const fn _555(a: &Log) { is::<Index>(Log::last_index(a)) }
fn _556(a: &Log) { is::<Term>(Log::last_term(a)) }
fn _557(a: &Log) { is::<EntryId>(Log::last(a)) }
const fn _558(a: &Log) { is::<Base>(Log::base(a)) }
fn _559(a: &Log, b: Index) { is::<Option<Base>>(Log::base_at(a, b)) }
const fn _560(a: &Log) { is::<Index>(Log::first_index(a)) }
fn _561(a: &Log, b: Index) { is::<Option<Term>>(Log::term(a, b)) }
fn _562(a: &Log, b: Index) { is::<Option<&Entry>>(Log::get(a, b)) }
fn _563(a: &Log, b: Index) { is::<Option<u64>>(Log::chain(a, b)) }
fn _564(a: &Log, b: Index, c: u64) { is::<bool>(Log::lacks(a, b, c)) }
fn _565(a: &Log, b: Index, c: &[Entry]) { is::<usize>(Log::overlap(a, b, c)) }
fn _566(a: &Log, b: Term, c: Index) { is::<Option<Index>>(Log::last_not_above(a, b, c)) }
fn _567(a: &mut Log, b: Entry) { Log::push(a, b) }
fn _568(a: &mut Log, b: Index) { Log::truncate(a, b) }
fn _569(a: &mut Log, b: Index) { Log::compact(a, b) }
fn _570(a: Base) { is::<Log>(Log::restore(a)) }
fn _571(a: &mut Log, b: &Log) { Log::share(a, b) }
fn _572(a: &Log) { is::<usize>(Log::weight(a)) }
fn _573(a: &Log, b: Index) { is::<_>(Log::iter_from(a, b)) }
fn _574(a: Term) { _ = Term { 0: any::<u32>() } }
fn _575() where Term: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + From<Ballot> + std::fmt::Display + std::fmt::Debug + Packed {}
const fn _576(a: Term) { is::<Term>(Term::next(a)) }
const fn _577(a: Term) { is::<Term>(Term::before(a)) }
fn _578(a: ClientId) { _ = ClientId { 0: any::<u16>() } }
fn _579() where ClientId: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + serde::Serialize {}
fn _580(a: Command) { _ = Command { request: any::<RequestId>(), op: any::<Op>() } }
fn _581() where Command: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug {}
fn _582() { is::<u32>(Command::BYTES) }
fn _583() { is::<Command>(Command::NOOP) }
fn _584(a: Deed) { _ = Deed { command: any::<Command>(), called: any::<Time>(), returned: any::<Option<(Time, Outcome)>>() } }
fn _585() where Deed: Send + Sync + Clone + Copy + PartialEq + Eq + std::fmt::Debug + std::fmt::Display {}
fn _586(a: Key) { _ = Key { 0: any::<u8>() } }
fn _587() where Key: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + serde::Serialize + std::fmt::Display + Packed {}
fn _588(a: Op) { match a { Op::Noop => {} Op::Read { key: a } => { is::<Key>(a) } Op::Write { key: a, value: b } => { is::<Key>(a); is::<Value>(b) } Op::Cas { key: a, expect: b, value: c } => { is::<Key>(a); is::<Value>(b); is::<Value>(c) } Op::ReadAt { key: a, version: b } => { is::<Key>(a); is::<u32>(b) } Op::Acquire { key: a } => { is::<Key>(a) } Op::Prolong { key: a, token: b } => { is::<Key>(a); is::<u32>(b) } Op::Release { key: a, token: b } => { is::<Key>(a); is::<u32>(b) } Op::Pair { a: a, b: b, value: c } => { is::<Key>(a); is::<Key>(b); is::<Value>(c) } Op::Reweigh { to: a } => { is::<u8>(a) } Op::Clock { at: a } => { is::<u32>(a) } Op::End { tx: a, commit: b, suspects: c } => { is::<Ballot>(a); is::<bool>(b); is::<bool>(c) } Op::Tree { 0: a } => { is::<TreeOp>(a) } } }
fn _589() where Op: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + std::fmt::Display {}
const fn _590(a: Op) { is::<Option<Key>>(Op::key(a)) }
const fn _591(a: Op) { is::<Option<Value>>(Op::value(a)) }
fn _592(a: Op) { is::<[Option<Key>; 2]>(Op::writes(a)) }
const fn _593(a: Op) { is::<(u8, u8, u32, u32)>(Op::pack(a)) }
const fn _594(a: u8, b: u8, c: u32, d: u32) { is::<Op>(Op::unpack(a, b, c, d)) }
fn _595(a: Outcome) { match a { Outcome::Done => {} Outcome::Value { 0: a } => { is::<Option<Value>>(a) } Outcome::Differs => {} Outcome::Redirect { 0: a } => { is::<Option<NodeId>>(a) } Outcome::Refused => {} Outcome::Granted { 0: a } => { is::<u32>(a) } Outcome::Held => {} Outcome::Siblings { first: a, second: b, more: c } => { is::<Value>(a); is::<Value>(b); is::<u8>(c) } Outcome::Names { 0: a } => { is::<u16>(a) } Outcome::Level { 0: a } => { is::<i32>(a) } Outcome::Unknown => {} } }
fn _596() where Outcome: Send + Sync + Clone + Copy + PartialEq + Eq + std::hash::Hash + std::fmt::Debug + std::fmt::Display {}
const fn _597(a: Outcome) { is::<Option<([Option<Value>; 2], u8)>>(Outcome::found(a)) }
const fn _598(a: Outcome) { is::<bool>(Outcome::is_yes(a)) }
fn _599(a: RequestId) { _ = RequestId { client: any::<ClientId>(), seq: any::<u32>() } }
fn _600() where RequestId: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + std::fmt::Display {}
fn _601(a: Value) { _ = Value { 0: any::<u32>() } }
fn _602() where Value: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + serde::Serialize + std::fmt::Display + Packed {}
fn _603<This: Durable>() { is::<Option<WithLog<This>>>(<This as Durable>::WITH_LOG) }
fn _604<This: Durable>(a: &mut This, b: &<This as Durable>::Write) { <This as Durable>::apply(a, b) }
fn _605<This: Durable>(a: &mut This, b: &Log) { <This as Durable>::share(a, b) }
fn _606<This: Durable>(a: &This) { is::<usize>(<This as Durable>::weight(a)) }
fn _607<This: Durable>(a: &This) { is::<Option<(Ballot, Command)>>(<This as Durable>::accepted(a)) }
fn _608<This: Durable>(a: &This) { is::<Option<Held>>(<This as Durable>::held(a)) }
fn _609<This: Durable>(a: &This) { is::<u32>(<This as Durable>::accesses(a)) }
fn _610<P: Protocol>(a: Effect<P>) { match a { Effect::Send { to: a, message: b } => { is::<NodeId>(a); is::<<P as Protocol>::Message>(b) } Effect::SetTimer { timer: a, range: b } => { is::<<P as Protocol>::Timer>(a); is::<SpanRange>(b) } Effect::CancelTimer { 0: a } => { is::<<P as Protocol>::Timer>(a) } Effect::Persist { 0: a } => { is::<<<P as Protocol>::Durable as Durable>::Write>(a) } Effect::Reply { request: a, outcome: b, context: c } => { is::<RequestId>(a); is::<Outcome>(b); is::<Option<std::sync::Arc<Context>>>(c) } Effect::Decide { slot: a, entry: b } => { is::<Index>(a); is::<Entry>(b) } Effect::Because { 0: a } => { is::<Fact>(a) } } }
fn _611<P: Protocol>(a: &Effect<P>) { is::<bool>(<Effect<P>>::waits(a)) }
fn _612<P: Protocol>(a: &mut Effects<P>, b: Effect<P>) { <Effects<P>>::push(a, b) }
fn _613<P: Protocol>(a: &Effects<P>) { is::<&[Effect<P>]>(<Effects<P>>::as_slice(a)) }
fn _614<P: Protocol>(a: &mut Effects<P>) { is::<_>(<Effects<P>>::drain(a)) }
fn _615(a: InForce) { _ = InForce { now: any::<u8>(), next: any::<Option<u8>>() } }
fn _616() where InForce: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _617<P: Protocol>(a: Input<P>) { match a { Input::Message { from: a, message: b } => { is::<NodeId>(a); is::<<P as Protocol>::Message>(b) } Input::Timer { 0: a } => { is::<<P as Protocol>::Timer>(a) } Input::Request { id: a, op: b } => { is::<RequestId>(a); is::<Op>(b) } } }
fn _618<This: Message>(a: &This) { is::<Fact>(<This as Message>::brief(a)) }
fn _619<This: Message>(a: &This) { is::<bool>(<This as Message>::promises(a)) }
fn _620<This: Message>(a: &This) { is::<u32>(<This as Message>::bulk(a)) }
fn _621<This: Protocol>() { is::<&'static Spec>(<This as Protocol>::SPEC) }
fn _622<This: Protocol>() { is::<bool>(<This as Protocol>::RETRIES) }
fn _623<This: Protocol>() { is::<bool>(<This as Protocol>::BY_QUORUM) }
fn _624<This: Protocol>(a: &Setup<'_>) { is::<<This as Protocol>::Config>(<This as Protocol>::configure(a)) }
fn _625<This: Protocol>(a: &Setup<'_>) { is::<bool>(<This as Protocol>::linearizable(a)) }
fn _626<This: Protocol>() { is::<bool>(<This as Protocol>::RECONFIGURES) }
fn _627<This: Protocol>(a: &mut <This as Protocol>::Config, b: &[Rule]) { <This as Protocol>::plan(a, b) }
fn _628<This: Protocol>(a: &This) { is::<InForce>(<This as Protocol>::in_force(a)) }
fn _629<This: Protocol>(a: &<This as Protocol>::Config, b: NodeId) { is::<Option<&Rule>>(<This as Protocol>::counts_by(a, b)) }
fn _630<This: Protocol>(a: <This as Protocol>::Durable, b: &mut Turn<'_, This>) { is::<This>(<This as Protocol>::boot(a, b)) }
fn _631<This: Protocol>(a: &mut This, b: Input<This>, c: &mut Turn<'_, This>) { <This as Protocol>::step(a, b, c) }
fn _632<This: Protocol>(a: &mut This, b: RequestId, c: Op, d: Option<&Context>, e: &mut Turn<'_, This>) { <This as Protocol>::asked(a, b, c, d, e) }
fn _633<This: Protocol>(a: &This) { is::<Inspection<'_>>(<This as Protocol>::inspect(a)) }
fn _634<This: Protocol>(a: &This, b: &<This as Protocol>::Config) { is::<Option<Gathering>>(<This as Protocol>::gathering(a, b)) }
fn _635<This: Protocol>(a: &This, b: &<This as Protocol>::Message) { is::<Option<bool>>(<This as Protocol>::awaits(a, b)) }
fn _636<This: Protocol>(a: &This) { is::<bool>(<This as Protocol>::is_overgrown(a)) }
fn _637<This: Protocol>(a: &This, b: &<This as Protocol>::Config, c: &mut Vec<Field>) { <This as Protocol>::fields(a, b, c) }
fn _638<This: Protocol>(a: u8) { is::<Op>(<This as Protocol>::asks(a)) }
fn _639<This: Protocol>(a: &<This as Protocol>::Config, b: NodeId, c: NodeSet) { is::<NodeSet>(<This as Protocol>::neighbours(a, b, c)) }
fn _640<This: Protocol>(a: &This, b: &<This as Protocol>::Config, c: &mut Vec<Cell>) { <This as Protocol>::cells(a, b, c) }
fn _641(a: Setup<'static>) { _ = Setup { rule: any::<&Rule>(), settings: any::<&Settings>(), began: any::<Option<&[u8]>>() } }
fn _642() where Setup<'static>: Send + Sync + Clone + Copy + std::fmt::Debug {}
const fn _643(a: &Rule, b: &Settings) { is::<Setup<'_>>(<Setup<'_>>::new(a, b)) }
fn _644(a: &Setup<'_>) { is::<&[u8]>(<Setup<'_>>::dealt(a)) }
fn _645<This: TimerKind>(a: This) { is::<u8>(<This as TimerKind>::code(a)) }
fn _646<This: TimerKind>(a: u8) { is::<Option<This>>(<This as TimerKind>::from_code(a)) }
fn _647<P: Protocol>(a: Turn<'static, P>) { _ = Turn { me: any::<NodeId>(), config: any::<&<P as Protocol>::Config>(), now: any::<LocalTime>(), out: any::<&mut Effects<P>>() } }
fn _648<P: Protocol>(a: &mut Turn<'_, P>, b: impl Into<Fact>) { <Turn<'_, P>>::because(a, b) }
fn _649<P: Protocol>(a: &mut Turn<'_, P>, b: NodeId, c: impl Into<<P as Protocol>::Message>) { <Turn<'_, P>>::send(a, b, c) }
fn _650<P: Protocol>(a: &mut Turn<'_, P>, b: NodeSet, c: impl Into<<P as Protocol>::Message>) { <Turn<'_, P>>::tell(a, b, c) }
fn _651<P: Protocol>(a: &mut Turn<'_, P>, b: <P as Protocol>::Timer, c: impl Into<SpanRange>) { <Turn<'_, P>>::set_timer(a, b, c) }
fn _652<P: Protocol>(a: &mut Turn<'_, P>, b: <P as Protocol>::Timer) { <Turn<'_, P>>::cancel_timer(a, b) }
fn _653<P: Protocol>(a: &mut Turn<'_, P>, b: &mut <P as Protocol>::Durable, c: <<P as Protocol>::Durable as Durable>::Write) { <Turn<'_, P>>::persist(a, b, c) }
fn _654<P: Protocol>(a: &mut Turn<'_, P>, b: RequestId, c: Outcome) { <Turn<'_, P>>::reply(a, b, c) }
fn _655<P: Protocol>(a: &mut Turn<'_, P>, b: RequestId, c: Outcome, d: Context) { <Turn<'_, P>>::reply_with(a, b, c, d) }
fn _656<P: Protocol>(a: &mut Turn<'_, P>, b: Index, c: impl Into<Entry>) { <Turn<'_, P>>::decide(a, b, c) }
fn _657<P: Protocol, I: Protocol>(a: &Turn<'_, P>, b: &<I as Protocol>::Config, c: &mut Effects<I>) { is::<Turn<'_, I>>(<Turn<'_, P>>::inner::<I>(a, b, c)) }
fn _658() where Rule: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _659(a: &[u8], b: &[u32]) { is::<Rule>(Rule::new(a, b)) }
fn _660(a: &Rule, b: Vec<Option<Expr>>) { is::<Rule>(Rule::with(a, b)) }
fn _661(a: &Rule, b: Phase) { is::<Option<&Expr>>(Rule::other(a, b)) }
fn _662(a: &Rule) { is::<&[Option<Expr>]>(Rule::others(a)) }
fn _663(a: &Rule, b: &Rule) { is::<Rule>(Rule::joint(a, b)) }
fn _664(a: &Rule) { is::<Option<&Rule>>(Rule::next(a)) }
fn _665(a: &Rule) { is::<NodeSet>(Rule::voters(a)) }
fn _666(a: usize, b: usize) { is::<Rule>(Rule::majority(a, b)) }
fn _667(a: &Rule) { is::<usize>(Rule::nodes(a)) }
fn _668(a: &Rule) { is::<&[u8]>(Rule::weights(a)) }
fn _669(a: &Rule, b: NodeId) { is::<Weight>(Rule::weight_of(a, b)) }
fn _670(a: &Rule, b: NodeId) { is::<Weight>(Rule::shown_weight(a, b)) }
fn _671(a: &Rule, b: NodeSet) { is::<Weight>(Rule::weight(a, b)) }
fn _672(a: &Rule) { is::<Weight>(Rule::total(a)) }
fn _673(a: &Rule, b: Phase) { is::<Weight>(Rule::threshold(a, b)) }
fn _674(a: &Rule) { is::<Vec<u32>>(Rule::thresholds(a)) }
fn _675(a: &Rule) { is::<usize>(Rule::phases(a)) }
fn _676(a: &Rule, b: Phase) { is::<bool>(Rule::possible(a, b)) }
fn _677(a: &Rule, b: Phase, c: NodeSet) { is::<bool>(Rule::is_quorum(a, b, c)) }
fn _678(a: &Rule, b: Phase, c: NodeSet) { is::<(Weight, Weight)>(Rule::count(a, b, c)) }
fn _679(a: &Rule, b: Phase, c: NodeSet) { is::<(Weight, Weight)>(Rule::own_count(a, b, c)) }
fn _680(a: &Rule, b: Phase) { is::<Weight>(Rule::needed(a, b)) }
fn _681(a: &Rule, b: Phase) { is::<Rule>(Rule::votes(a, b)) }
fn _682<V: Copy + Ord + Default>(a: &Rule, b: Phase, c: &[V]) { is::<V>(Rule::quorum_value::<V>(a, b, c)) }
fn _683<V: Copy + Ord>(a: &Rule, b: Phase, c: &[V], d: V) { is::<Weight>(Rule::behind::<V>(a, b, c, d)) }
fn _684(a: &Rule, b: NodeSet) { is::<Rule>(Rule::within(a, b)) }
fn _685() { is::<u8>(quorate_lab::model::WEIGHT_MAX) }
fn _686(a: ChoiceWord) { _ = ChoiceWord { id: any::<&'static str>(), name: any::<Text>() } }
fn _687() where ChoiceWord: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _688() { is::<usize>(quorate_lab::model::LINKED_NODES) }
fn _689(a: Setting) { _ = Setting { id: any::<&'static str>(), name: any::<Text>(), help: any::<Text>(), group: any::<SettingGroup>(), kind: any::<SettingKind>() } }
fn _690() where Setting: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _691(a: SettingGroup) { match a { SettingGroup::Timing => {} SettingGroup::Switch => {} } }
fn _692() where SettingGroup: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _693(a: SettingKind) { match a { SettingKind::Span { least: a, most: b, default: c } => { is::<Span>(a); is::<Span>(b); is::<Span>(c) } SettingKind::Range { least: a, most: b, default: c } => { is::<Span>(a); is::<Span>(b); is::<SpanRange>(c) } SettingKind::Switch { default: a } => { is::<bool>(a) } SettingKind::Number { least: a, most: b, default: c } => { is::<u32>(a); is::<u32>(b); is::<u32>(c) } SettingKind::Links => {} SettingKind::Choice { options: a, default: b } => { is::<&'static [ChoiceWord]>(a); is::<u8>(b) } } }
fn _694() where SettingKind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _695(a: SettingKind) { is::<SettingValue>(SettingKind::default_value(a)) }
fn _696(a: SettingValue) { match a { SettingValue::Span { 0: a } => { is::<Span>(a) } SettingValue::Range { 0: a } => { is::<SpanRange>(a) } SettingValue::Switch { 0: a } => { is::<bool>(a) } SettingValue::Number { 0: a } => { is::<u32>(a) } SettingValue::Choice { 0: a } => { is::<u8>(a) } SettingValue::Links { 0: a } => { is::<u128>(a) } } }
fn _697() where SettingValue: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _698() where Settings: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + Default {}
fn _699(a: &'static [Setting]) { is::<Settings>(Settings::defaults(a)) }
fn _700(a: &mut Settings, b: &'static str, c: SettingValue) { Settings::set(a, b, c) }
fn _701(a: &mut Settings, b: &'static str, c: bool) { Settings::set_flaw(a, b, c) }
fn _702(a: &Settings, b: &str) { is::<Option<SettingValue>>(Settings::get(a, b)) }
fn _703(a: &Settings, b: &str) { is::<bool>(Settings::flaw(a, b)) }
fn _704(a: &Settings) { is::<_>(Settings::flaws(a)) }
fn _705(a: &Settings, b: &Settings) { is::<bool>(Settings::has_values_of(a, b)) }
fn _706(a: &Settings, b: &str) { is::<Span>(Settings::span(a, b)) }
fn _707(a: &Settings, b: &str) { is::<SpanRange>(Settings::range(a, b)) }
fn _708(a: &Settings, b: &str) { is::<bool>(Settings::switch(a, b)) }
fn _709(a: &Settings, b: &str) { is::<u32>(Settings::number(a, b)) }
fn _710(a: &Settings, b: &str) { is::<u8>(Settings::choice(a, b)) }
fn _711(a: &Settings, b: &str) { is::<u128>(Settings::links(a, b)) }
const fn _712(a: usize, b: usize) { is::<u128>(quorate_lab::model::link_bit(a, b)) }
fn _713() { is::<&str>(quorate_lab::model::COPIES) }
fn _714(a: Epoch) { _ = Epoch { name: any::<Text>(), kind: any::<ArgKind>() } }
fn _715() where Epoch: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _716(a: Flaw) { _ = Flaw { id: any::<&'static str>(), name: any::<Text>(), breaks: any::<&'static str>() } }
fn _717() where Flaw: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _718(a: MeetRule) { _ = MeetRule { a: any::<usize>(), b: any::<usize>(), why: any::<Text>() } }
fn _719() where MeetRule: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _720(a: MessageWord) { _ = MessageWord { name: any::<&'static str>(), label: any::<Text>(), tone: any::<Tone>(), args: any::<&'static [(&'static str, ArgKind)]>() } }
fn _721() where MessageWord: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _722(a: PhaseWord) { _ = PhaseWord { id: any::<&'static str>(), name: any::<Text>() } }
fn _723() where PhaseWord: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _724(a: &PhaseWord) { is::<bool>(PhaseWord::is_unanimous(a)) }
fn _725(a: RoleWord) { _ = RoleWord { id: any::<&'static str>(), name: any::<Text>(), rank: any::<u8>() } }
fn _726() where RoleWord: Send + Sync + Clone + Copy + std::fmt::Debug {}
const fn _727(a: &RoleWord) { is::<bool>(RoleWord::is_office(a)) }
fn _728(a: Source) { _ = Source { by: any::<&'static str>(), title: any::<&'static str>(), year: any::<u16>() } }
fn _729() where Source: Send + Sync + Clone + Copy + std::fmt::Debug + std::fmt::Display {}
fn _730(a: Spec) { is::<&&'static str>(&a.id); is::<&Text>(&a.name); is::<&Text>(&a.summary); is::<&&'static [Source]>(&a.sources); is::<&Epoch>(&a.epoch); is::<&&'static [PhaseWord]>(&a.phases); is::<&&'static [MeetRule]>(&a.must_meet); is::<&&'static [RoleWord]>(&a.roles); is::<&&'static [MessageWord]>(&a.messages); is::<&&'static [RuleWord]>(&a.rules); is::<&&'static [TimerWord]>(&a.timers); is::<&&'static [Setting]>(&a.settings); is::<&&'static [Flaw]>(&a.flaws) }
fn _731() where Spec: Send + Sync + std::fmt::Debug {}
const fn _732(a: &'static str, b: Text) { is::<Spec>(Spec::named(a, b)) }
fn _733(a: &str) { is::<bool>(Spec::is_id(a)) }
fn _734(a: &Spec, b: u8) { is::<u8>(Spec::message_kind(a, b)) }
fn _735(a: &Spec) { is::<_>(Spec::message_kinds(a)) }
fn _736(a: &Spec, b: &[u8]) { is::<Vec<u32>>(Spec::usual(a, b)) }
fn _737(a: TimerWord) { _ = TimerWord { name: any::<&'static str>(), label: any::<Text>(), shown: any::<bool>() } }
fn _738() where TimerWord: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _739(a: Tone) { match a { Tone::Plain => {} Tone::Routine => {} Tone::Yes => {} Tone::No => {} } }
fn _740() where Tone: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _741(a: Fate) { match a { Fate::Open => {} Fate::Broken { 0: a } => { is::<usize>(a) } Fate::Stuck { 0: a } => { is::<usize>(a) } Fate::True { at: a, event: b, node: c } => { is::<Time>(a); is::<u32>(b); is::<Option<NodeId>>(c) } } }
fn _742() where Fate: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _743(a: PropertyKind) { match a { PropertyKind::Always => {} PropertyKind::Eventually => {} PropertyKind::Sometimes => {} } }
fn _744() where PropertyKind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _745(a: Standing) { _ = Standing { word: any::<&'static PropertyWord>(), kind: any::<PropertyKind>(), fate: any::<Fate>(), due: any::<Option<Time>>(), of_clients: any::<bool>(), promised: any::<bool>() } }
fn _746() where Standing: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _747(a: Stuck) { _ = Stuck { property: any::<&'static PropertyWord>(), at: any::<Time>(), witness: any::<Witness>() } }
fn _748() where Stuck: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _749(a: Undecided) { _ = Undecided { property: any::<&'static PropertyWord>(), from: any::<(Time, u32)>(), until: any::<Option<(Time, u32)>>(), why: any::<Text>() } }
fn _750() where Undecided: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _751(a: &Undecided, b: u32) { is::<bool>(Undecided::covers(a, b)) }
fn _752(a: LocalTime) { _ = LocalTime { 0: any::<u64>() } }
fn _753() where LocalTime: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + std::ops::Add<Span> + std::ops::Sub {}
fn _754(a: Span) { _ = Span { 0: any::<u64>() } }
fn _755() where Span: Send + Sync + Settable + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug {}
const fn _756(a: u64) { is::<Span>(Span::ms(a)) }
fn _757(a: Span) { is::<f64>(Span::as_ms(a)) }
fn _758(a: SpanRange) { _ = SpanRange { least: any::<Span>(), most: any::<Span>() } }
fn _759() where SpanRange: Send + Sync + Settable + Clone + Copy + PartialEq + Eq + std::hash::Hash + std::fmt::Debug + Default + From<Span> {}
const fn _760(a: Span) { is::<SpanRange>(SpanRange::exactly(a)) }
const fn _761(a: SpanRange, b: Span) { is::<SpanRange>(SpanRange::left_after(a, b)) }
fn _762(a: Time) { _ = Time { 0: any::<u64>() } }
fn _763() where Time: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::ops::Add<Span> + std::ops::Sub + std::fmt::Display + std::fmt::Debug {}
const fn _764(a: u64) { is::<Time>(Time::ms(a)) }
fn _765(a: Time) { is::<f64>(Time::as_ms(a)) }
fn _766(a: Stored) { _ = Stored { key: any::<Key>(), value: any::<Value>(), version: any::<u32>(), by: any::<RequestId>() } }
fn _767() where Stored: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _768(a: Transaction) { _ = Transaction { id: any::<Ballot>(), command: any::<Command>(), parties: any::<NodeSet>(), coordinator: any::<NodeId>(), stage: any::<TransactionStage>(), keys: any::<[Option<Key>; 2]>(), mine: any::<bool>() } }
fn _769() where Transaction: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _770(a: TransactionStage) { match a { TransactionStage::Prepared => {} TransactionStage::PreCommitted => {} } }
fn _771() where TransactionStage: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _772() { is::<u32>(quorate_lab::model::DEPTH_MAX) }
fn _773() { is::<u8>(quorate_lab::model::NAMES) }
fn _774(a: Path) { _ = Path { 0: any::<u16>() } }
fn _775() where Path: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + std::fmt::Debug + std::fmt::Display {}
fn _776() { is::<Path>(Path::ROOT) }
const fn _777(a: Path) { is::<u32>(Path::depth(a)) }
const fn _778(a: Path) { is::<Option<Path>>(Path::parent(a)) }
const fn _779(a: Path) { is::<Option<u8>>(Path::name(a)) }
const fn _780(a: Path, b: u8) { is::<Option<Path>>(Path::child(a, b)) }
const fn _781(a: Path, b: Path) { is::<bool>(Path::is_under(a, b)) }
const fn _782(a: Path, b: Path, c: Path) { is::<Option<Path>>(Path::moved(a, b, c)) }
const fn _783(a: Path) { is::<bool>(Path::is_whole(a)) }
fn _784(a: &str) { is::<Option<Path>>(Path::parse(a)) }
fn _785(a: TreeOp) { match a { TreeOp::Make { 0: a } => { is::<Path>(a) } TreeOp::MakeDir { 0: a } => { is::<Path>(a) } TreeOp::Put { 0: a, 1: b } => { is::<Path>(a); is::<Value>(b) } TreeOp::Move { 0: a, 1: b } => { is::<Path>(a); is::<Path>(b) } TreeOp::Remove { 0: a } => { is::<Path>(a) } TreeOp::List { 0: a } => { is::<Path>(a) } } }
fn _786() where TreeOp: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + std::fmt::Debug + std::fmt::Display {}
fn _787(a: Context) { _ = Context { seen: any::<VersionVector>(), at: any::<u64>() } }
fn _788() where Context: Send + Sync + Clone + PartialEq + Eq + std::hash::Hash + std::fmt::Debug + Default {}
fn _789(a: &mut Context, b: &Context) { Context::join(a, b) }
fn _790(a: Version) { _ = Version { key: any::<Key>(), event: any::<Ballot>(), past: any::<VersionVector>(), value: any::<Value>(), request: any::<RequestId>(), at: any::<u64>() } }
fn _791() where Version: Send + Sync + Clone + PartialEq + Eq + std::hash::Hash + std::fmt::Debug {}
fn _792(a: &Version) { is::<u32>(Version::bytes(a)) }
fn _793(a: &Version) { is::<VersionVector>(Version::clock(a)) }
fn _794(a: &Version, b: &Version) { is::<bool>(Version::is_covered_by(a, b)) }
fn _795() where VersionVector: Send + Sync + Clone + PartialEq + Eq + std::hash::Hash + Default + PartialOrd + std::fmt::Display + std::fmt::Debug {}
const fn _796() { is::<VersionVector>(VersionVector::new()) }
fn _797(a: &VersionVector, b: NodeId) { is::<u32>(VersionVector::count(a, b)) }
fn _798(a: &VersionVector) { is::<&[(NodeId, u32)]>(VersionVector::counts(a)) }
fn _799(a: &VersionVector) { is::<&[Ballot]>(VersionVector::beyond(a)) }
const fn _800(a: &VersionVector) { is::<bool>(VersionVector::is_empty(a)) }
fn _801(a: &VersionVector, b: Ballot) { is::<bool>(VersionVector::includes(a, b)) }
fn _802(a: &mut VersionVector, b: Ballot) { is::<bool>(VersionVector::insert(a, b)) }
fn _803(a: &mut VersionVector, b: &VersionVector) { is::<bool>(VersionVector::join(a, b)) }
fn _804(a: &VersionVector, b: &VersionVector) { is::<bool>(VersionVector::covers(a, b)) }
fn _805(a: PropertyWord) { _ = PropertyWord { id: any::<&'static str>(), name: any::<Text>(), statement: any::<Text>() } }
fn _806() where PropertyWord: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _807(a: Violation) { _ = Violation { property: any::<&'static PropertyWord>(), at: any::<Time>(), event: any::<u32>(), witness: any::<Witness>() } }
fn _808() where Violation: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _809(a: Witness) { _ = Witness { text: any::<Text>(), args: any::<Vec<(&'static str, Arg)>>(), nodes: any::<NodeSet>(), cells: any::<Vec<(NodeId, Index)>>(), quorums: any::<Option<(NodeSet, NodeSet)>>() } }
fn _810() where Witness: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
const fn _811(a: Text) { is::<Witness>(Witness::plain(a)) }
fn _812(a: &Witness, b: Lang) { is::<String>(Witness::sentence(a, b)) }
fn _813(a: Weight) { _ = Weight { 0: any::<u32>() } }
fn _814() where Weight: Send + Sync + Clone + Copy + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + serde::Serialize + std::ops::Add + std::ops::AddAssign + std::ops::Sub + std::iter::Sum + std::fmt::Display + std::fmt::Debug + Packed {}
fn _815() { is::<Weight>(Weight::MAX) }
const fn _816(a: Weight, b: Weight) { is::<Weight>(Weight::beyond(a, b)) }
fn _817(a: Arg) { match a { Arg::Packed { 0: a, 1: b } => { is::<ArgKind>(a); is::<u32>(b) } Arg::Nodes { 0: a } => { is::<NodeSet>(a) } Arg::Op { 0: a } => { is::<Op>(a) } Arg::Word { 0: a } => { is::<Text>(a) } Arg::Wide { 0: a } => { is::<u64>(a) } Arg::Key { 0: a } => { is::<Key>(a) } Arg::Path { 0: a } => { is::<Path>(a) } Arg::Client { 0: a } => { is::<ClientId>(a) } Arg::Deed { 0: a } => { is::<Deed>(a) } Arg::Nano { 0: a } => { is::<i64>(a) } Arg::Vector { 0: a, 1: b } => { is::<[(NodeId, u32); 5]>(a); is::<u8>(b) } } }
fn _818() where Arg: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + From<Text> + From<NodeSet> + From<Option<Ballot>> {}
fn _819(a: &VersionVector) { is::<Arg>(Arg::vector(a)) }
fn _820(a: ArgKind) { match a { ArgKind::Node => {} ArgKind::Number => {} ArgKind::Ballot => {} ArgKind::Value => {} ArgKind::Key => {} ArgKind::Flag => {} ArgKind::Milli => {} } }
fn _821() where ArgKind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _822(a: Fact) { _ = Fact { code: any::<u8>(), args: any::<[u32; 4]>() } }
fn _823() where Fact: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _824(a: u8, b: &[u32]) { is::<Fact>(Fact::of(a, b)) }
fn _825(a: Milli) { _ = Milli { 0: any::<i32>() } }
fn _826() where Milli: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash + Default + Packed {}
fn _827(a: Notice) { match a { Notice::Routine => {} Notice::Step => {} Notice::Notable => {} } }
fn _828() where Notice: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _829<This: Packed>() { is::<ArgKind>(<This as Packed>::KIND) }
fn _830<This: Packed>(a: This) { is::<u32>(<This as Packed>::pack(a)) }
fn _831(a: RuleWord) { _ = RuleWord { name: any::<&'static str>(), cite: any::<&'static str>(), notice: any::<Notice>(), args: any::<&'static [(&'static str, ArgKind)]>(), text: any::<Text>() } }
fn _832() where RuleWord: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _833(a: &RuleWord, b: NodeId, c: &Fact, d: Lang) { is::<String>(RuleWord::sentence(a, b, c, d)) }
fn _834() { is::<usize>(quorate_lab::model::VECTOR_SHOWN) }
fn _835(a: &mut String, b: &str, c: Lang, d: &dyn Fn(&mut String, &str)) { quorate_lab::model::fill(a, b, c, d) }
fn _836(a: &mut String, b: Arg, c: Lang) { quorate_lab::model::shown(a, b, c) }
fn _837() { is::<Phase>(quorate_lab::quorum::spec::READ) }
fn _838() { is::<Phase>(quorate_lab::quorum::spec::WRITE) }
fn _839() { is::<u32>(quorate_lab::quorum::spec::THRESHOLD_MAX) }
fn _840(a: SpecError) { _ = SpecError { path: any::<String>(), expected: any::<String>(), found: any::<String>() } }
fn _841() where SpecError: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error {}
fn _842(a: Row) { _ = Row { asked: any::<serde_json::Map<String, serde_json::Value>>(), rule: any::<Rule>(), nodes: any::<Vec<String>>(), costs: any::<Option<Vec<NodeCost>>>(), wish: any::<Option<Wish>>() } }
fn _843() where Row: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _844(a: &Row) { is::<Result<serde_json::Value, Unanswered>>(Row::report(a)) }
fn _845(a: &str) { is::<Result<Row, SpecError>>(Row::parse(a)) }
fn _846(a: &Rule, b: &[Phase], c: f64) { is::<f64>(quorate_lab::quorum::availability(a, b, c)) }
fn _847(a: &Rule, b: Phase) { is::<Vec<u128>>(quorate_lab::quorum::live_sets_by_size(a, b)) }
fn _848(a: Unanswered) { match a { Unanswered::TooLarge => {} Unanswered::Unproven => {} } }
fn _849() where Unanswered: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error {}
fn _850(a: Meeting) { _ = Meeting { rule_holds: any::<bool>(), meets: any::<bool>(), disjoint: any::<Option<(NodeSet, NodeSet)>>() } }
fn _851() where Meeting: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _852(a: &Rule, b: Phase, c: &Rule, d: Phase) { is::<Option<(NodeSet, NodeSet)>>(quorate_lab::quorum::apart(a, b, c, d)) }
fn _853(a: &Rule, b: Phase, c: Phase) { is::<Meeting>(quorate_lab::quorum::meeting(a, b, c)) }
fn _854() { is::<usize>(quorate_lab::quorum::MINIMAL_LISTED_MAX) }
fn _855(a: MinimalProfile) { _ = MinimalProfile { count: any::<u128>(), size_min: any::<u32>(), size_max: any::<u32>() } }
fn _856() where MinimalProfile: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _857(a: &Rule, b: Phase) { is::<MinimalProfile>(quorate_lab::quorum::minimal_profile(a, b)) }
fn _858(a: &Rule, b: Phase) { is::<Option<Vec<NodeSet>>>(quorate_lab::quorum::minimal_quorums(a, b)) }
fn _859(a: &Rule, b: Phase, c: usize) { is::<Vec<NodeSet>>(quorate_lab::quorum::smallest_quorums(a, b, c)) }
fn _860(a: &Rule) { is::<Result<(), Unanswered>>(quorate_lab::quorum::answerable(a)) }
fn _861() { quorate_lab::quorum::fill() }
fn _862(a: &quorate_lab::quorum::System) { is::<Option<[Expr; 3]>>(quorate_lab::quorum::rules(a)) }
fn _863(a: &Rule, b: Phase) { is::<Vec<f64>>(quorate_lab::quorum::power(a, b)) }
fn _864(a: &Rule, b: Phase) { is::<Vec<u128>>(quorate_lab::quorum::swings(a, b)) }
fn _865(a: Part) { _ = Part { name: any::<&'static str>(), is_list: any::<bool>(), range: any::<(u32, u32)>() } }
fn _866() where Part: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _867(a: quorate_lab::quorum::System) { match a { quorate_lab::quorum::System::Grid { rows: a, columns: b } => { is::<usize>(a); is::<usize>(b) } quorate_lab::quorum::System::Tree { levels: a } => { is::<usize>(a) } quorate_lab::quorum::System::Hierarchy { branches: a } => { is::<Vec<usize>>(a) } quorate_lab::quorum::System::Wall { rows: a } => { is::<Vec<usize>>(a) } quorate_lab::quorum::System::Wheel { n: a } => { is::<usize>(a) } quorate_lab::quorum::System::Plane { order: a } => { is::<usize>(a) } quorate_lab::quorum::System::Sites { n: a } => { is::<usize>(a) } } }
fn _868() where quorate_lab::quorum::System: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _869() { is::<&[(&'static str, &'static [Part])]>(&quorate_lab::quorum::System::KINDS) }
fn _870(a: usize, b: &[Vec<usize>]) { is::<quorate_lab::quorum::System>(quorate_lab::quorum::System::of(a, b)) }
fn _871(a: &quorate_lab::quorum::System) { is::<(usize, Vec<Vec<usize>>)>(quorate_lab::quorum::System::parts(a)) }
fn _872(a: &quorate_lab::quorum::System) { is::<usize>(quorate_lab::quorum::System::nodes(a)) }
fn _873(a: &quorate_lab::quorum::System) { is::<[Expr; 2]>(quorate_lab::quorum::System::rules(a)) }
fn _874(a: &quorate_lab::quorum::System) { is::<Expr>(quorate_lab::quorum::System::coterie(a)) }
fn _875(a: &quorate_lab::quorum::System) { is::<Vec<Vec<NodeSet>>>(quorate_lab::quorum::System::groups(a)) }
fn _876(a: usize) { is::<Vec<quorate_lab::quorum::System>>(quorate_lab::quorum::System::of_size(a)) }
fn _877(a: Keepers) { _ = Keepers { keepers: any::<Vec<NodeId>>(), others: any::<Vec<NodeId>>(), rule: any::<Rule>() } }
fn _878() where Keepers: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _879(a: &Keepers, b: &Rule) { is::<Rule>(Keepers::under(a, b)) }
fn _880() where Ring: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _881(a: &Rule, b: &[u8], c: u32) { is::<Ring>(Ring::new(a, b, c)) }
fn _882(a: &Ring, b: &Rule, c: NodeSet) { is::<Ring>(Ring::and(a, b, c)) }
fn _883(a: &Ring, b: Key) { is::<&Keepers>(Ring::of(a, b)) }
fn _884(a: u32, b: u32, c: u32) { is::<f64>(quorate_lab::quorum::missed(a, b, c)) }
fn _885() where Strategist: Send + Sync {}
fn _886(a: &Rule, b: Vec<NodeCost>) { is::<Result<Strategist, Unanswered>>(Strategist::new(a, b)) }
fn _887(a: &mut Strategist, b: &Wish) { is::<Result<Option<Strategy>, Unanswered>>(Strategist::best(a, b)) }
fn _888(a: Strategy) { _ = Strategy { quorums: any::<[Vec<(NodeSet, f64)>; 2]>(), worth: any::<[f64; 3]>(), load_exact: any::<Option<(u64, u64)>>() } }
fn _889() where Strategy: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _890(a: Survival) { _ = Survival { available: any::<bool>(), any: any::<u32>(), single: any::<NodeSet>(), largest: any::<NodeSet>() } }
fn _891() where Survival: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _892(a: &Rule, b: &[Phase]) { is::<Survival>(quorate_lab::quorum::survival(a, b)) }
fn _893(a: quorate_lab::quorum::Standing) { match a { quorate_lab::quorum::Standing::Pending => {} quorate_lab::quorum::Standing::Won => {} quorate_lab::quorum::Standing::Lost => {} } }
fn _894() where quorate_lab::quorum::Standing: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _895() where Tally: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _896(a: Phase) { is::<Tally>(Tally::new(a)) }
fn _897(a: &mut Tally, b: &Rule, c: NodeId, d: bool) { is::<quorate_lab::quorum::Standing>(Tally::record(a, b, c, d)) }
fn _898(a: &Tally) { is::<Phase>(Tally::phase(a)) }
fn _899(a: &Tally) { is::<NodeSet>(Tally::yes(a)) }
fn _900(a: &Tally) { is::<NodeSet>(Tally::no(a)) }
fn _901(a: &Tally, b: &Rule) { is::<bool>(Tally::has_won(a, b)) }
fn _902(a: MustMeet) { _ = MustMeet { a: any::<Phase>(), b: any::<Phase>(), meeting: any::<Meeting>() } }
fn _903() where MustMeet: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _904(a: PhaseVerdict) { _ = PhaseVerdict { threshold: any::<Weight>(), possible: any::<bool>(), survival: any::<Survival>(), smallest: any::<Vec<NodeSet>>(), smallest_more: any::<bool>(), power: any::<Vec<f64>>(), idle: any::<NodeSet>() } }
fn _905() where PhaseVerdict: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _906() { is::<usize>(quorate_lab::quorum::SMALLEST_SHOWN_MAX) }
fn _907(a: quorate_lab::quorum::Verdict) { _ = quorate_lab::quorum::Verdict { meetings: any::<Vec<MustMeet>>(), survival: any::<Survival>(), phases: any::<Vec<PhaseVerdict>>() } }
fn _908() where quorate_lab::quorum::Verdict: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _909(a: &quorate_lab::quorum::Verdict) { is::<bool>(quorate_lab::quorum::Verdict::is_safe(a)) }
fn _910(a: &Rule, b: &[(Phase, Phase)]) { is::<quorate_lab::quorum::Verdict>(quorate_lab::quorum::verdict(a, b)) }
fn _911(a: Measure) { match a { Measure::Load => {} Measure::Network => {} Measure::Latency => {} } }
fn _912() where Measure: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _913(a: NodeCost) { _ = NodeCost { read_capacity: any::<f64>(), write_capacity: any::<f64>(), latency: any::<f64>() } }
fn _914() where NodeCost: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Default {}
fn _915(a: Wish) { _ = Wish { reads: any::<f64>(), least: any::<Measure>(), most: any::<Vec<(Measure, f64)>>(), failures: any::<u32>() } }
fn _916() where Wish: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _917(a: Measure, b: f64) { is::<Wish>(Wish::least(a, b)) }
fn _918(a: Change) { _ = Change { at: any::<Time>(), by: any::<Way>(), rule: any::<Rule>() } }
fn _919() where Change: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _920(a: Way) { match a { Way::Log => {} Way::Hand => {} } }
fn _921() where Way: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _922(a: Asks) { match a { Asks::Registers => {} Asks::Versions => {} Asks::Locks => {} Asks::Tree => {} Asks::Pairs => {} } }
fn _923() where Asks: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
fn _924() { is::<&[Asks]>(&Asks::ALL) }
fn _925() where Client: Send + Sync + Clone + std::fmt::Debug {}
fn _926(a: ClientId, b: ClientPlan, c: bool, d: u64, e: usize, f: u32) { is::<Client>(Client::new(a, b, c, d, e, f)) }
const fn _927(a: &Client) { is::<&ClientPlan>(Client::plan(a)) }
fn _928(a: &Client) { is::<bool>(Client::is_finished(a)) }
fn _929(a: &mut Client, b: u64, c: Time) { is::<_>(Client::issue(a, b, c)) }
fn _930(a: &mut Client, b: Op, c: NodeId, d: Time) { is::<_>(Client::ask(a, b, c, d)) }
fn _931(a: &Client, b: u64, c: u32) { is::<Span>(Client::rest(a, b, c)) }
fn _932(a: &mut Client) { is::<Option<Time>>(Client::next_deadline(a)) }
fn _933(a: &mut Client, b: Time) { is::<_>(Client::overdue(a, b)) }
fn _934(a: &mut Client, b: u32, c: NodeId, d: Outcome, e: Option<std::sync::Arc<Context>>, f: Time) { is::<_>(Client::answered(a, b, c, d, e, f)) }
const fn _935(a: &Client, b: u32) { is::<RequestId>(Client::request(a, b)) }
fn _936(a: ClientPlan) { _ = ClientPlan { start: any::<Time>(), limit: any::<Option<u32>>(), pace: any::<Pace>(), in_turn: any::<bool>(), target: any::<Option<NodeId>>(), local: any::<bool>(), asks: any::<Asks>(), reads: any::<u8>(), cas: any::<u8>(), key: any::<Key>(), keys: any::<u8>(), retry: any::<Span>() } }
fn _937() where ClientPlan: Send + Sync + Clone + std::fmt::Debug + PartialEq + Default {}
fn _938() where History: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _939(a: &History) { is::<&[Operation]>(History::operations(a)) }
fn _940(a: &History) { is::<&[Command]>(History::requested(a)) }
fn _941(a: &mut History, b: Time, c: Command, d: NodeId) { is::<u32>(History::called(a, b, c, d)) }
fn _942(a: &mut History, b: Time, c: RequestId, d: NodeId, e: Outcome) { is::<Option<u32>>(History::returned(a, b, c, d, e)) }
fn _943(a: Operation) { _ = Operation { command: any::<Command>(), called: any::<Time>(), node: any::<NodeId>(), returned: any::<Option<(Time, NodeId, Outcome)>>(), tries: any::<u32>() } }
fn _944() where Operation: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _945(a: Pace) { match a { Pace::Closed { window: a, think: b } => { is::<u16>(a); is::<SpanRange>(b) } Pace::Open { every: a } => { is::<SpanRange>(a) } } }
fn _946() where Pace: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _947(a: Clock) { _ = Clock { offset: any::<u64>(), drift_ppm: any::<i32>() } }
fn _948() where Clock: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _949(a: Clock, b: Time) { is::<LocalTime>(Clock::read(a, b)) }
fn _950(a: Clock, b: Span) { is::<Span>(Clock::true_span(a, b)) }
fn _951(a: Spent) { _ = Spent { epoch: any::<u32>(), delays: any::<u32>(), messages: any::<u32>(), writes: any::<Option<u32>>() } }
fn _952() where Spent: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _953(a: &Trace, b: usize, c: &Spec, d: usize, e: u32, f: Index) { is::<Option<Spent>>(quorate_lab::sim::spent(a, b, c, d, e, f)) }
fn _954() { is::<Span>(quorate_lab::sim::DELAY_MAX) }
fn _955(a: Delay) { match a { Delay::Constant { 0: a } => { is::<u64>(a) } Delay::Uniform { least: a, most: b } => { is::<u64>(a); is::<u64>(b) } Delay::Normal { mean: a, deviation: b } => { is::<f64>(a); is::<f64>(b) } Delay::LogNormal { median: a, sigma: b } => { is::<f64>(a); is::<f64>(b) } Delay::Pareto { least: a, alpha: b } => { is::<f64>(a); is::<f64>(b) } Delay::Exponential { mean: a } => { is::<f64>(a) } Delay::Empirical { 0: a } => { is::<std::sync::Arc<[u64]>>(a) } Delay::Mixed { 0: a } => { is::<std::sync::Arc<[(u32, Delay)]>>(a) } } }
fn _956() where Delay: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _957() { is::<Delay>(Delay::NONE) }
fn _958(a: &Delay, b: &mut Stream) { is::<Span>(Delay::draw(a, b)) }
fn _959(a: &Delay) { is::<(Span, Span)>(Delay::bounds(a)) }
fn _960(a: &Delay, b: bool) { is::<Span>(Delay::seldom_exceeded(a, b)) }
fn _961(a: &Delay) { is::<bool>(Delay::is_none(a)) }
fn _962<P: Protocol, This: Executor<P>>(a: &mut This, b: NodeId, c: <P as Protocol>::Message) { <This as Executor<P>>::send(a, b, c) }
fn _963<P: Protocol, This: Executor<P>>(a: &mut This, b: <P as Protocol>::Timer, c: SpanRange) { <This as Executor<P>>::set_timer(a, b, c) }
fn _964<P: Protocol, This: Executor<P>>(a: &mut This, b: <P as Protocol>::Timer) { <This as Executor<P>>::cancel_timer(a, b) }
fn _965<P: Protocol, This: Executor<P>>(a: &mut This) { is::<&mut <P as Protocol>::Durable>(<This as Executor<P>>::disk(a)) }
fn _966<P: Protocol, This: Executor<P>>(a: &mut This, b: RequestId, c: Outcome, d: Option<std::sync::Arc<Context>>) { <This as Executor<P>>::reply(a, b, c, d) }
fn _967<P: Protocol, This: Executor<P>>(a: &mut This, b: Index, c: Entry) { <This as Executor<P>>::decide(a, b, c) }
fn _968<P: Protocol, This: Executor<P>>(a: &mut This, b: Fact) { <This as Executor<P>>::because(a, b) }
fn _969<P: Protocol, This: Executor<P>>(a: &mut This) { is::<Option<&mut Writes<P>>>(<This as Executor<P>>::writes(a)) }
fn _970<P: Protocol, This: Executor<P>>(a: &mut This) { <This as Executor<P>>::write_begun(a) }
fn _971<P: Protocol, This: Executor<P>>(a: &mut This) { <This as Executor<P>>::between_writes(a) }
fn _972<P: Protocol, This: Executor<P>>(a: &mut This) { is::<bool>(<This as Executor<P>>::crashes(a)) }
fn _973<P: Protocol>(a: &mut impl Executor<P>, b: &mut Effects<P>) { quorate_lab::sim::carry_out::<P>(a, b) }
fn _974<P: Protocol>(a: &mut impl Executor<P>) { quorate_lab::sim::finish_write::<P>(a) }
fn _975(a: Fault) { _ = Fault { kind: any::<FaultKind>(), from: any::<Time>(), until: any::<Option<Time>>() } }
fn _976() where Fault: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _977(a: &Fault, b: Time) { is::<Fault>(Fault::moved_to(a, b)) }
fn _978(a: FaultKind) { match a { FaultKind::Crash { node: a, amnesia: b } => { is::<NodeId>(a); is::<bool>(b) } FaultKind::Pause { node: a } => { is::<NodeId>(a) } FaultKind::Partition { groups: a } => { is::<Vec<NodeSet>>(a) } FaultKind::Cut { from: a, to: b } => { is::<NodeSet>(a); is::<NodeSet>(b) } FaultKind::Slow { from: a, to: b, extra: c } => { is::<NodeSet>(a); is::<NodeSet>(b); is::<Delay>(c) } FaultKind::Loss { ppm: a } => { is::<u32>(a) } FaultKind::Jump { nodes: a, by_ms: b } => { is::<NodeSet>(a); is::<i32>(b) } } }
fn _979() where FaultKind: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _980(a: Intervention) { match a { Intervention::Drop { message: a, at: b } => { is::<Which>(a); is::<Time>(b) } Intervention::Deliver { message: a, at: b } => { is::<Which>(a); is::<Time>(b) } Intervention::Hold { message: a, at: b, until: c } => { is::<Which>(a); is::<Time>(b); is::<Option<Time>>(c) } Intervention::Delay { message: a, by: b } => { is::<Which>(a); is::<Span>(b) } Intervention::Duplicate { message: a, by: b } => { is::<Which>(a); is::<Span>(b) } Intervention::Timeout { node: a, timer: b, at: c } => { is::<NodeId>(a); is::<u8>(b); is::<Time>(c) } Intervention::PutOff { node: a, timer: b, by: c, at: d } => { is::<NodeId>(a); is::<u8>(b); is::<Span>(c); is::<Time>(d) } Intervention::Propose { node: a, op: b, at: c } => { is::<NodeId>(a); is::<Op>(b); is::<Time>(c) } } }
fn _981() where Intervention: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
const fn _982(a: &Intervention) { is::<Option<Which>>(Intervention::message(a)) }
const fn _983(a: &Intervention) { is::<Option<Time>>(Intervention::at(a)) }
fn _984(a: Intervention, b: Which) { is::<Intervention>(Intervention::with_message(a, b)) }
fn _985() where Weather: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _986(a: usize) { is::<Weather>(Weather::new(a)) }
fn _987(a: &mut Weather, b: &[Fault], c: u16, d: bool) { Weather::turn(a, b, c, d) }
fn _988(a: &Weather, b: NodeId, c: NodeId) { is::<bool>(Weather::cuts(a, b, c)) }
fn _989(a: &Weather, b: NodeId) { is::<NodeSet>(Weather::unreachable(a, b)) }
const fn _990(a: &Weather) { is::<u32>(Weather::loss_ppm(a)) }
fn _991(a: &Weather, b: &[Fault], c: NodeId, d: NodeId) { is::<_>(Weather::extra(a, b, c, d)) }
fn _992(a: &Weather, b: &[Fault], c: NodeId, d: bool) { is::<bool>(Weather::holds(a, b, c, d)) }
fn _993(a: Flight) { _ = Flight { from: any::<NodeId>(), to: any::<NodeId>(), kind: any::<u8>(), nth: any::<u32>(), copy: any::<bool>(), sent: any::<Time>(), arrives: any::<Time>(), held: any::<Option<(Time, Time)>>(), lost: any::<Option<Loss>>(), brief: any::<Fact>(), counts: any::<bool>() } }
fn _994() where Flight: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _995(a: &Flight) { is::<MessageName>(Flight::name(a)) }
fn _996(a: &Flight, b: Time) { is::<bool>(Flight::is_held(a, b)) }
fn _997(a: &Flight, b: Time) { is::<f32>(Flight::progress(a, b)) }
fn _998(a: Frame) { _ = Frame { at: any::<Time>(), event: any::<u32>(), nodes: any::<Vec<NodeFrame>>(), flights: any::<Vec<Flight>>() } }
fn _999() where Frame: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _1000(a: NodeFrame) { _ = NodeFrame { id: any::<NodeId>(), weight: any::<u8>(), rule: any::<Option<Rule>>(), health: any::<Health>(), role: any::<u8>(), epoch: any::<u32>(), leads: any::<bool>(), last: any::<u32>(), commit: any::<u32>(), timer: any::<Option<(u8, Timer)>>(), gathering: any::<Option<Gathering>>(), unreachable: any::<NodeSet>() } }
fn _1001() where NodeFrame: Send + Sync + Clone + std::fmt::Debug {}
fn _1002(a: Health) { match a { Health::Up => {} Health::Paused => {} Health::Crashed => {} } }
fn _1003() where Health: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _1004(a: Timer) { is::<&bool>(&a.armed); is::<&Time>(&a.set_at); is::<&Time>(&a.fires_at) }
fn _1005() where Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _1006(a: Journey) { _ = Journey { sent: any::<usize>(), end: any::<Option<usize>>() } }
fn _1007() where Journey: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1008() where Journeys: Send + Sync + Clone + std::fmt::Debug {}
fn _1009(a: &[Which], b: &Trace, c: &Spec) { is::<Journeys>(Journeys::new(a, b, c)) }
fn _1010(a: &mut Journeys, b: &Trace, c: &Spec, d: usize) { is::<bool>(Journeys::follow(a, b, c, d)) }
fn _1011(a: &Journeys, b: Which, c: &Trace, d: &Spec) { is::<Option<Journey>>(Journeys::of(a, b, c, d)) }
fn _1012(a: MessageName) { _ = MessageName { from: any::<NodeId>(), to: any::<NodeId>(), kind: any::<u8>(), nth: any::<u32>(), copy: any::<bool>() } }
fn _1013() where MessageName: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
const fn _1014(a: MessageName) { is::<u64>(MessageName::packed(a)) }
fn _1015() { is::<u32>(quorate_lab::sim::NTH_MAX) }
fn _1016(a: Which) { match a { Which::Named { 0: a } => { is::<MessageName>(a) } Which::Numbered { 0: a } => { is::<u32>(a) } } }
fn _1017() where Which: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + From<MessageName> {}
fn _1018(a: Envelope) { is::<&NodeId>(&a.from); is::<&NodeId>(&a.to); is::<&u8>(&a.kind); is::<&u32>(&a.nth); is::<&bool>(&a.copy); is::<&Time>(&a.sent); is::<&Time>(&a.arrives); is::<&Option<(Time, Time)>>(&a.held); is::<&Option<Loss>>(&a.lost); is::<&Fact>(&a.brief) }
fn _1019() where Envelope: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _1020(a: &Envelope) { is::<MessageName>(Envelope::name(a)) }
fn _1021(a: Heard<'static>) { _ = Heard { at: any::<Time>(), event: any::<u32>(), place: any::<u32>(), operation: any::<&Operation>() } }
fn _1022() where Heard<'static>: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1023<This: Nodes>(a: &This) { is::<usize>(<This as Nodes>::count(a)) }
fn _1024<This: Nodes>(a: &This, b: NodeId) { is::<Inspection<'_>>(<This as Nodes>::inspect(a, b)) }
fn _1025<This: Nodes>(a: &This, b: NodeId) { is::<Option<(Ballot, Command)>>(<This as Nodes>::accepted(a, b)) }
fn _1026<This: Nodes>(a: &This, b: NodeId) { is::<Option<Held>>(<This as Nodes>::held(a, b)) }
fn _1027<This: Nodes>(a: &This, b: NodeId) { is::<u32>(<This as Nodes>::accesses(a, b)) }
fn _1028<This: Nodes>(a: &This) { is::<NodeSet>(<This as Nodes>::up(a)) }
fn _1029<This: Nodes>(a: &This, b: NodeId) { is::<LocalTime>(<This as Nodes>::clock(a, b)) }
fn _1030<This: Nodes>(a: &This) { is::<&Rule>(<This as Nodes>::rule(a)) }
fn _1031<This: Nodes>(a: &This, b: NodeId) { is::<Rule>(<This as Nodes>::rule_of(a, b)) }
fn _1032<This: Nodes>(a: &This) { is::<Vec<Rule>>(<This as Nodes>::rules(a)) }
fn _1033<This: Nodes>(a: &This, b: NodeId) { is::<NodeSet>(<This as Nodes>::in_touch(a, b)) }
fn _1034<This: Nodes>(a: &This) { is::<bool>(<This as Nodes>::are_together(a)) }
fn _1035<This: Nodes>(a: &This, b: NodeId) { is::<NodeSet>(<This as Nodes>::reached_by(a, b)) }
fn _1036() { struct This; impl Nodes for This { fn count(self: &This) -> usize { any() } fn inspect(self: &This, _: NodeId) -> Inspection<'_> { any() } fn accepted(self: &This, _: NodeId) -> Option<(Ballot, Command)> { any() } fn up(self: &This) -> NodeSet { any() } fn rule(self: &This) -> &Rule { any() } } }
fn _1037<This: Observer>(a: &mut This, b: &dyn Nodes, c: &quorate_lab::sim::Step<'_>) { <This as Observer>::observe(a, b, c) }
fn _1038<This: Observer>(a: &mut This, b: &dyn Nodes, c: Time) { <This as Observer>::pass(a, b, c) }
fn _1039<This: Observer>(a: &mut This, b: &Heard<'_>) { <This as Observer>::heard(a, b) }
fn _1040<This: Observer>(a: &This) { is::<u64>(<This as Observer>::effort(a)) }
fn _1041<This: Observer>(a: &mut This, b: &dyn Nodes, c: Time, d: u32) { <This as Observer>::end(a, b, c, d) }
fn _1042<This: Observer>(a: &This) { is::<&[Violation]>(<This as Observer>::violations(a)) }
fn _1043<This: Observer>(a: &This) { is::<&[Stuck]>(<This as Observer>::stuck(a)) }
fn _1044<This: Observer>(a: &This) { is::<&[Undecided]>(<This as Observer>::undecided(a)) }
fn _1045<This: Observer>(a: &This) { is::<Vec<Standing>>(<This as Observer>::standings(a)) }
fn _1046() { struct This; impl Observer for This { fn observe(self: &mut This, _: &dyn Nodes, _: &quorate_lab::sim::Step<'_>) { any() } fn violations(self: &This) -> &[Violation] { any() } } }
fn _1047(a: quorate_lab::sim::Step<'static>) { _ = quorate_lab::sim::Step { at: any::<Time>(), event: any::<u32>(), node: any::<NodeId>(), decided: any::<&[(Index, Entry)]>(), requested: any::<&[Command]>(), booted: any::<bool>() } }
fn _1048() where quorate_lab::sim::Step<'static>: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1049(a: Network) { _ = Network { delay: any::<Delay>(), own: any::<Vec<(&'static str, Delay)>>(), clients: any::<Delay>(), loss_ppm: any::<u32>(), duplicate_ppm: any::<u32>(), fifo: any::<bool>() } }
fn _1050() where Network: Send + Sync + Clone + std::fmt::Debug + PartialEq + Default {}
fn _1051(a: &Network) { is::<(Span, Span)>(Network::bounds(a)) }
fn _1052(a: &Network, b: bool) { is::<Span>(Network::seldom_exceeded(a, b)) }
fn _1053(a: Plan) { _ = Plan { rule: any::<Rule>(), seed: any::<u64>(), network: any::<Network>(), disk: any::<Delay>(), clocks: any::<Vec<Clock>>(), logs: any::<Vec<Vec<Term>>>(), faults: any::<Vec<Fault>>(), interventions: any::<Vec<Intervention>>(), changes: any::<Vec<Change>>(), clients: any::<Vec<ClientPlan>>(), timers_by_hand: any::<bool>() } }
fn _1054() where Plan: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _1055(a: &Plan, b: Time) { is::<Time>(Plan::calm_from(a, b)) }
fn _1056(a: &Plan) { is::<Span>(Plan::hops(a)) }
fn _1057(a: &Plan) { is::<Span>(Plan::round_trip(a)) }
fn _1058(a: &Plan, b: bool) { is::<Span>(Plan::asking(a, b)) }
fn _1059(a: &Plan, b: u8) { is::<&Rule>(Plan::rule_at(a, b)) }
fn _1060(a: Rule, b: u64) { is::<Plan>(Plan::calm(a, b)) }
const fn _1061<E: Copy>() { is::<Queue<E>>(<Queue<E>>::new()) }
fn _1062<E: Copy>(a: &mut Queue<E>, b: Time, c: E) { <Queue<E>>::push(a, b, c) }
fn _1063<E: Copy>(a: &mut Queue<E>, b: Time, c: E) { <Queue<E>>::push_ahead(a, b, c) }
fn _1064<E: Copy>(a: &mut Queue<E>) { is::<Option<(Time, E)>>(<Queue<E>>::pop(a)) }
fn _1065<E: Copy>(a: &Queue<E>) { is::<Option<Time>>(<Queue<E>>::next_at(a)) }
fn _1066<E: Copy>(a: &Queue<E>) { is::<usize>(<Queue<E>>::len(a)) }
fn _1067<E: Copy>(a: &Queue<E>) { is::<bool>(<Queue<E>>::is_empty(a)) }
fn _1068(a: Force) { match a { Force::Link => {} Force::Timer => {} Force::Disk => {} Force::Client => {} Force::Storm => {} Force::Search => {} Force::Sweep => {} } }
fn _1069() where Force: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1070() where Stream: Send + Sync + Clone + std::fmt::Debug {}
fn _1071(a: u64, b: Force, c: u32, d: u32) { is::<Stream>(Stream::of(a, b, c, d)) }
fn _1072(a: &mut Stream) { is::<u64>(Stream::bits(a)) }
fn _1073(a: &mut Stream, b: u64) { is::<u64>(Stream::below(a, b)) }
fn _1074(a: &mut Stream) { is::<f64>(Stream::unit(a)) }
fn _1075(a: &mut Stream, b: u32) { is::<bool>(Stream::chance(a, b)) }
fn _1076(a: &mut Stream, b: SpanRange) { is::<Span>(Stream::span(a, b)) }
fn _1077(a: Detail) { match a { Detail::Send { message: a, takes: b } => { is::<Fact>(a); is::<Span>(b) } Detail::Arrive { sent: a } => { is::<usize>(a) } Detail::Vanish { sent: a, why: b } => { is::<usize>(a); is::<Loss>(b) } Detail::Timer { timer: a } => { is::<u8>(a) } Detail::Because { rule: a } => { is::<Fact>(a) } Detail::Role { role: a, epoch: b, leads: c } => { is::<u8>(a); is::<u32>(b); is::<bool>(c) } Detail::Decide { slot: a, command: b } => { is::<Index>(a); is::<Command>(b) } Detail::Written => {} Detail::Boot => {} Detail::Crash { amnesia: a } => { is::<bool>(a) } Detail::Pause => {} Detail::Resume => {} Detail::Fault { which: a, opens: b } => { is::<usize>(a); is::<bool>(b) } Detail::Call { command: a, attempt: b } => { is::<Command>(a); is::<u32>(b) } Detail::Return { request: a, outcome: b, takes: c } => { is::<RequestId>(a); is::<Outcome>(b); is::<Span>(c) } Detail::LostRequest { command: a, cut: b } => { is::<Command>(a); is::<bool>(b) } Detail::LostAnswer { request: a, outcome: b } => { is::<RequestId>(a); is::<Outcome>(b) } Detail::Hand { timer: a, put_off: b, in_vain: c } => { is::<u8>(a); is::<Span>(b); is::<Option<Vain>>(c) } Detail::Level { level: a } => { is::<i64>(a) } Detail::Change { which: a, by_log: b } => { is::<usize>(a); is::<bool>(b) } } }
fn _1078() where Detail: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1079(a: Kind) { match a { Kind::Send => {} Kind::Arrive => {} Kind::Vanish => {} Kind::Timer => {} Kind::Because => {} Kind::Role => {} Kind::Decide => {} Kind::Written => {} Kind::Boot => {} Kind::Crash => {} Kind::Pause => {} Kind::Resume => {} Kind::Fault => {} Kind::Call => {} Kind::Return => {} Kind::Unheard => {} Kind::Hand => {} Kind::Level => {} Kind::Change => {} } }
fn _1080() where Kind: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _1081(a: Kind) { is::<&'static str>(Kind::name(a)) }
fn _1082(a: Loss) { match a { Loss::Chance => {} Loss::Cut => {} Loss::Down => {} Loss::Broken => {} Loss::Hand => {} } }
fn _1083() where Loss: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _1084(a: Loss) { is::<&'static str>(Loss::name(a)) }
fn _1085(a: Record) { is::<&u32>(&a.at_us); is::<&Kind>(&a.kind); is::<&NodeId>(&a.node); is::<&NodeId>(&a.peer) }
fn _1086() where Record: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1087(a: Time, b: NodeId, c: Detail) { is::<Record>(Record::new(a, b, c)) }
fn _1088(a: Record, b: MessageName) { is::<Record>(Record::about(a, b)) }
fn _1089(a: &Record) { is::<Detail>(Record::detail(a)) }
const fn _1090(a: &Record) { is::<Time>(Record::at(a)) }
fn _1091(a: &Record) { is::<Option<Fact>>(Record::sends(a)) }
fn _1092(a: &Record) { is::<Option<usize>>(Record::sent(a)) }
fn _1093(a: &Record) { is::<Option<Fact>>(Record::rule(a)) }
fn _1094(a: &Record) { is::<Option<(Index, Command)>>(Record::decides(a)) }
fn _1095(a: &Record) { is::<Option<u8>>(Record::role(a)) }
fn _1096(a: &Record) { is::<bool>(Record::leads(a)) }
fn _1097(a: &Record, b: &Record) { is::<bool>(Record::says_the_same(a, b)) }
const fn _1098(a: &Record) { is::<(u8, u8)>(Record::sort(a)) }
fn _1099(a: Vain) { match a { Vain::Paused => {} Vain::Down => {} Vain::Idle => {} } }
fn _1100() where Vain: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1101(a: Recorder) { is::<&Option<Trace>>(&a.trace); is::<&History>(&a.history); is::<&Option<Box<dyn Observer>>>(&a.observer) }
fn _1102() where Recorder: Default {}
fn _1103(a: Option<Box<dyn Observer>>) { is::<Recorder>(Recorder::new(a)) }
fn _1104() where Sieve: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1105(a: &[Kind]) { is::<Sieve>(Sieve::of(a)) }
fn _1106(a: u32, b: u32) { is::<Sieve>(Sieve::of_slots(a, b)) }
fn _1107(a: &Spec, b: Notice) { is::<Sieve>(Sieve::of_notice(a, b)) }
const fn _1108(a: Sieve, b: Kind, c: u8) { is::<Sieve>(Sieve::and(a, b, c)) }
fn _1109(a: Sieve, b: &Spec, c: Notice) { is::<Sieve>(Sieve::and_rules(a, b, c)) }
const fn _1110(a: Sieve, b: NodeId) { is::<Sieve>(Sieve::at(a, b)) }
fn _1111(a: u64, b: usize, c: usize, d: Time, e: Time) { is::<Vec<Fault>>(quorate_lab::sim::storm(a, b, c, d, e)) }
fn _1112<This: Cluster>(a: &This) { is::<&'static Spec>(<This as Cluster>::spec(a)) }
fn _1113<This: Cluster>(a: &This) { is::<&Plan>(<This as Cluster>::plan(a)) }
fn _1114<This: Cluster>(a: &This) { is::<bool>(<This as Cluster>::reconfigures(a)) }
fn _1115<This: Cluster>(a: &This) { is::<&Rule>(<This as Cluster>::rule(a)) }
fn _1116<This: Cluster>(a: &mut This, b: u32) { is::<quorate_lab::sim::Progress>(<This as Cluster>::advance(a, b)) }
fn _1117<This: Cluster>(a: &This) { is::<Time>(<This as Cluster>::computed(a)) }
fn _1118<This: Cluster>(a: &This) { is::<Time>(<This as Cluster>::end(a)) }
fn _1119<This: Cluster>(a: &This) { is::<&Trace>(<This as Cluster>::trace(a)) }
fn _1120<This: Cluster>(a: &This) { is::<&History>(<This as Cluster>::history(a)) }
fn _1121<This: Cluster>(a: &This) { is::<&[Violation]>(<This as Cluster>::violations(a)) }
fn _1122<This: Cluster>(a: &This) { is::<&[Stuck]>(<This as Cluster>::stuck(a)) }
fn _1123<This: Cluster>(a: &This) { is::<&[Undecided]>(<This as Cluster>::undecided(a)) }
fn _1124<This: Cluster>(a: &This) { is::<Vec<Standing>>(<This as Cluster>::standings(a)) }
fn _1125<This: Cluster>(a: &mut This) { is::<bool>(<This as Cluster>::shed(a)) }
fn _1126<This: Cluster>(a: &mut This, b: Moment) { <This as Cluster>::seek(a, b) }
fn _1127<This: Cluster>(a: &This, b: Moment) { is::<Option<u32>>(<This as Cluster>::replays_from(a, b)) }
fn _1128<This: Cluster>(a: &This) { is::<(Time, u32)>(<This as Cluster>::moment(a)) }
fn _1129<This: Cluster>(a: &This, b: &mut Frame) { <This as Cluster>::frame(a, b) }
fn _1130<This: Cluster>(a: &This, b: NodeId) { is::<Option<&Log>>(<This as Cluster>::log(a, b)) }
fn _1131<This: Cluster>(a: &This, b: NodeId, c: &mut Vec<Field>) { <This as Cluster>::fields(a, b, c) }
fn _1132<This: Cluster>(a: &This, b: NodeId) { is::<NodeSet>(<This as Cluster>::neighbours(a, b)) }
fn _1133<This: Cluster>(a: &This, b: NodeId, c: &mut Vec<Cell>) { <This as Cluster>::cells(a, b, c) }
fn _1134<This: Cluster>(a: &This, b: NodeId) { is::<Inspection<'_>>(<This as Cluster>::inspect(a, b)) }
fn _1135<This: Cluster>(a: &This, b: NodeId) { is::<Option<Inspection<'_>>>(<This as Cluster>::inspect_last(a, b)) }
fn _1136<This: Cluster>(a: &This, b: NodeId, c: &mut Vec<Cell>) { <This as Cluster>::cells_last(a, b, c) }
fn _1137() { struct This; impl Cluster for This { fn spec(self: &This) -> &'static Spec { any() } fn plan(self: &This) -> &Plan { any() } fn reconfigures(self: &This) -> bool { any() } fn advance(self: &mut This, _: u32) -> quorate_lab::sim::Progress { any() } fn computed(self: &This) -> Time { any() } fn end(self: &This) -> Time { any() } fn trace(self: &This) -> &Trace { any() } fn history(self: &This) -> &History { any() } fn violations(self: &This) -> &[Violation] { any() } fn stuck(self: &This) -> &[Stuck] { any() } fn undecided(self: &This) -> &[Undecided] { any() } fn standings(self: &This) -> Vec<Standing> { any() } fn seek(self: &mut This, _: Moment) { any() } fn moment(self: &This) -> (Time, u32) { any() } fn frame(self: &This, _: &mut Frame) { any() } fn log(self: &This, _: NodeId) -> Option<&Log> { any() } fn fields(self: &This, _: NodeId, _: &mut Vec<Field>) { any() } fn neighbours(self: &This, _: NodeId) -> NodeSet { any() } fn cells(self: &This, _: NodeId, _: &mut Vec<Cell>) { any() } fn inspect(self: &This, _: NodeId) -> Inspection<'_> { any() } fn inspect_last(self: &This, _: NodeId) -> Option<Inspection<'_>> { any() } fn cells_last(self: &This, _: NodeId, _: &mut Vec<Cell>) { any() } } }
fn _1138() { is::<u32>(quorate_lab::sim::EVENTS_MAX) }
fn _1139(a: Moment) { match a { Moment::Time { 0: a } => { is::<Time>(a) } Moment::Event { 0: a } => { is::<u32>(a) } } }
fn _1140() where Moment: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1141(a: quorate_lab::sim::Progress) { match a { quorate_lab::sim::Progress::Running => {} quorate_lab::sim::Progress::Done => {} quorate_lab::sim::Progress::TooLong => {} } }
fn _1142() where quorate_lab::sim::Progress: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1143<P: Protocol>(a: std::sync::Arc<Plan>, b: std::sync::Arc<<P as Protocol>::Config>, c: Time, d: Option<Box<dyn Observer>>) { is::<Timeline<P>>(<Timeline<P>>::new(a, b, c, d)) }
fn _1144<P: Protocol>(a: std::sync::Arc<Plan>, b: std::sync::Arc<<P as Protocol>::Config>, c: std::sync::Arc<[std::sync::Arc<<P as Protocol>::Config>]>, d: Time, e: Option<Box<dyn Observer>>) { is::<Timeline<P>>(<Timeline<P>>::with_changes(a, b, c, d, e)) }
fn _1145() where Trace: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _1146(a: &Trace) { is::<&[Record]>(Trace::records(a)) }
const fn _1147(a: &Trace) { is::<u64>(Trace::digest(a)) }
const fn _1148(a: &Trace) { is::<u64>(Trace::bulk(a)) }
const fn _1149(a: &Trace) { is::<u32>(Trace::events(a)) }
fn _1150(a: &Trace, b: Time) { is::<usize>(Trace::after(a, b)) }
fn _1151(a: &Trace, b: u32) { is::<&[Record]>(Trace::event(a, b)) }
fn _1152(a: &Trace, b: u32) { is::<usize>(Trace::records_until(a, b)) }
fn _1153(a: &Trace, b: usize) { is::<u32>(Trace::event_of(a, b)) }
fn _1154(a: &Trace, b: &Trace) { is::<Option<Time>>(Trace::parts_from(a, b)) }
fn _1155(a: &Trace, b: Time) { is::<u32>(Trace::events_until(a, b)) }
fn _1156(a: &Trace, b: std::ops::Range<usize>, c: &[Kind], d: &[bool]) { is::<Vec<usize>>(Trace::select(a, b, c, d)) }
fn _1157(a: &Trace, b: std::ops::Range<usize>, c: &Sieve, d: &mut dyn FnMut(usize, &Record) -> bool) { is::<Option<usize>>(Trace::first(a, b, c, d)) }
fn _1158(a: &Trace, b: std::ops::Range<usize>, c: &Sieve, d: &mut dyn FnMut(usize, &Record) -> bool) { is::<Option<usize>>(Trace::last(a, b, c, d)) }
fn _1159(a: &Trace, b: &Record) { is::<Option<usize>>(Trace::place_of(a, b)) }
fn _1160(a: &Trace, b: Kind) { is::<_>(Trace::of_kind(a, b)) }
fn _1161(a: &mut Trace) { Trace::begin_event(a) }
fn _1162(a: &mut Trace, b: Record) { is::<u32>(Trace::push(a, b)) }
fn _1163(a: &Trace, b: &Record, c: &Spec) { is::<String>(Trace::line(a, b, c)) }
fn _1164(a: &Trace, b: u32, c: &Spec) { is::<Option<MessageName>>(Trace::numbered(a, b, c)) }
fn _1165(a: &Trace, b: &Record) { is::<Option<&Record>>(Trace::sending(a, b)) }
fn _1166(a: &Trace, b: &Record, c: &Spec) { is::<Option<MessageName>>(Trace::message(a, b, c)) }
fn _1167(a: &Trace, b: &Record, c: &Spec) { is::<Notice>(Trace::notice(a, b, c)) }
fn _1168<P: Protocol>(a: std::sync::Arc<Plan>, b: std::sync::Arc<<P as Protocol>::Config>, c: Option<&mut Recorder>) { is::<World<P>>(<World<P>>::new(a, b, c)) }
fn _1169<P: Protocol>(a: World<P>, b: std::sync::Arc<[std::sync::Arc<<P as Protocol>::Config>]>) { is::<World<P>>(<World<P>>::with_changes(a, b)) }
const fn _1170<P: Protocol>(a: &World<P>) { is::<Time>(<World<P>>::now(a)) }
const fn _1171<P: Protocol>(a: &World<P>) { is::<u32>(<World<P>>::events(a)) }
fn _1172<P: Protocol>(a: &World<P>) { is::<Option<Time>>(<World<P>>::next_at(a)) }
fn _1173<P: Protocol>(a: &World<P>) { is::<usize>(<World<P>>::scheduled(a)) }
fn _1174<P: Protocol>(a: &World<P>) { is::<usize>(<World<P>>::pending(a)) }
fn _1175<P: Protocol>(a: &World<P>) { is::<&std::sync::Arc<Plan>>(<World<P>>::plan(a)) }
fn _1176<P: Protocol>(a: &World<P>) { is::<&<P as Protocol>::Config>(<World<P>>::config(a)) }
fn _1177<P: Protocol>(a: &World<P>, b: NodeId) { is::<&P>(<World<P>>::node(a, b)) }
fn _1178<P: Protocol>(a: &World<P>, b: NodeId) { is::<Health>(<World<P>>::health(a, b)) }
fn _1179<P: Protocol>(a: &World<P>, b: NodeId) { is::<&[Timer]>(<World<P>>::timers(a, b)) }
fn _1180<P: Protocol>(a: &World<P>, b: NodeId) { is::<NodeSet>(<World<P>>::unreachable(a, b)) }
fn _1181<P: Protocol>(a: &World<P>) { is::<_>(<World<P>>::in_flight(a)) }
fn _1182<P: Protocol>(a: &mut World<P>, b: Time, c: Option<&mut Recorder>) { is::<bool>(<World<P>>::step(a, b, c)) }
fn _1183<P: Protocol>(a: &Writes<P>) { is::<usize>(<Writes<P>>::waiting(a)) }
fn _1184<P: Protocol>(a: &Writes<P>) { is::<bool>(<Writes<P>>::is_writing(a)) }
fn _1185(a: Assumption) { match a { Assumption::Whole => {} Assumption::Heard => {} Assumption::InTime { 0: a } => { is::<fn(&Settings) -> quorate_protocols::catalogue::Wait>(a) } Assumption::CrashStop => {} Assumption::Timers => {} Assumption::Apart => {} } }
fn _1186() where Assumption: Send + Sync + Clone + Copy + std::fmt::Debug {}
const fn _1187(a: Assumption) { is::<Text>(Assumption::text(a)) }
fn _1188(a: Assumption, b: &Plan, c: &Settings) { is::<Option<Text>>(Assumption::broken_by(a, b, c)) }
fn _1189(a: quorate_protocols::catalogue::Wait) { _ = quorate_protocols::catalogue::Wait { patience: any::<Span>(), pause: any::<Span>(), messages: any::<u64>(), writes: any::<u64>(), grace: any::<u64>() } }
fn _1190() where quorate_protocols::catalogue::Wait: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1191(a: quorate_protocols::catalogue::Entry) { is::<&&'static str>(&a.id); is::<&Text>(&a.name) }
fn _1192() where quorate_protocols::catalogue::Entry: Send + Sync + Clone + std::fmt::Debug + PartialEq + std::ops::Deref {}
fn _1193<P: Listed>(a: &'static str) { is::<quorate_protocols::catalogue::Entry>(quorate_protocols::catalogue::Entry::guest::<P>(a)) }
fn _1194(a: &'static Spec, b: Model) { is::<&'static quorate_protocols::catalogue::Entry>(quorate_protocols::catalogue::Entry::recorded(a, b)) }
fn _1195(a: &quorate_protocols::catalogue::Entry) { is::<Option<&'static str>>(quorate_protocols::catalogue::Entry::guest_path(a)) }
fn _1196(a: &quorate_protocols::catalogue::Entry) { is::<Option<&'static Details>>(quorate_protocols::catalogue::Entry::details(a)) }
fn _1197(a: &quorate_protocols::catalogue::Entry, b: &Setup<'_>) { is::<Vec<Rule>>(quorate_protocols::catalogue::Entry::groups(a, b)) }
fn _1198(a: &quorate_protocols::catalogue::Entry, b: &Settings, c: &Plan, d: Time) { is::<Option<Model>>(quorate_protocols::catalogue::Entry::model_in(a, b, c, d)) }
fn _1199(a: &quorate_protocols::catalogue::Entry, b: &str) { is::<Option<&'static Unpromised>>(quorate_protocols::catalogue::Entry::unpromised(a, b)) }
fn _1200(a: &quorate_protocols::catalogue::Entry, b: &str, c: &Plan, d: &Settings) { is::<bool>(quorate_protocols::catalogue::Entry::promises(a, b, c, d)) }
fn _1201(a: &quorate_protocols::catalogue::Entry) { is::<Vec<(PropertyKind, &'static PropertyWord)>>(quorate_protocols::catalogue::Entry::words(a)) }
fn _1202() { is::<&Protocols>(quorate_protocols::catalogue::PROTOCOLS) }
fn _1203() where Protocols: Send + Sync + std::fmt::Debug + std::ops::Deref {}
fn _1204() { quorate_protocols::catalogue::fill() }
fn _1205(a: &[quorate_protocols::catalogue::Entry]) { is::<bool>(quorate_protocols::catalogue::register(a)) }
fn _1206() { is::<&[Problem]>(&quorate_protocols::catalogue::PROBLEMS) }
fn _1207(a: Problem) { match a { Problem::Value => {} Problem::Log => {} Problem::Register => {} Problem::Available => {} Problem::Lock => {} Problem::Commit => {} Problem::Vote => {} Problem::Average => {} Problem::Backup => {} } }
fn _1208() where Problem: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _1209(a: Problem) { is::<Text>(Problem::name(a)) }
fn _1210<This: Listed>() { is::<Details>(<This as Listed>::DETAILS) }
fn _1211(a: Details) { is::<&&'static Spec>(&a.spec); is::<&About>(&a.about); is::<&fn() -> Vec<Box<dyn Property>>>(&a.properties); is::<&fn(&Setup<'_>) -> Goals>(&a.goals); is::<&Option<Figures>>(&a.figures); is::<&Option<Model>>(&a.model); is::<&&'static [Unpromised]>(&a.unpromised); is::<&bool>(&a.fifo); is::<&bool>(&a.takes_logs); is::<&&'static [(&'static str, &'static str)]>(&a.scenarios) }
fn _1212() where Details: Send + Sync + std::fmt::Debug {}
const fn _1213<P: Protocol>() { is::<Details>(Details::of::<P>()) }
fn _1214(a: About) { _ = About { problem: any::<Text>(), solves: any::<&'static [Problem]>(), guarantees: any::<Text>(), cost: any::<Text>(), tolerates: any::<Text>(), misreadings: any::<&'static [Text]>() } }
fn _1215() where About: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1216(a: Unpromised) { _ = Unpromised { property: any::<&'static str>(), why: any::<Text>(), assumes: any::<&'static [Assumption]>() } }
fn _1217() where Unpromised: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1218(a: &str) { is::<Option<&'static quorate_protocols::catalogue::Entry>>(quorate_protocols::catalogue::find(a)) }
fn _1219(a: &'static quorate_protocols::catalogue::Entry, b: Plan, c: &Settings, d: Time) { is::<Box<dyn Cluster>>(quorate_protocols::catalogue::open(a, b, c, d)) }
fn _1220(a: &'static quorate_protocols::catalogue::Entry, b: &Rule, c: &Settings, d: Bounds) { is::<Bounded>(quorate_protocols::catalogue::bounded(a, b, c, d)) }
fn _1221(a: quorate_protocols::locking::messages::Message) { match a { quorate_protocols::locking::messages::Message::Acquire { 0: a } => { is::<Acquire>(a) } quorate_protocols::locking::messages::Message::Release { 0: a } => { is::<Release>(a) } quorate_protocols::locking::messages::Message::Granted { 0: a } => { is::<Granted>(a) } quorate_protocols::locking::messages::Message::Held { 0: a } => { is::<quorate_protocols::locking::messages::Held>(a) } quorate_protocols::locking::messages::Message::Released { 0: a } => { is::<Released>(a) } quorate_protocols::locking::messages::Message::Redirect { 0: a } => { is::<Redirect>(a) } quorate_protocols::locking::messages::Message::Open { 0: a } => { is::<Open>(a) } quorate_protocols::locking::messages::Message::Opened { 0: a } => { is::<Opened>(a) } quorate_protocols::locking::messages::Message::Write { 0: a } => { is::<Write>(a) } quorate_protocols::locking::messages::Message::Stored { 0: a } => { is::<quorate_protocols::locking::messages::Stored>(a) } quorate_protocols::locking::messages::Message::Refused { 0: a } => { is::<Refused>(a) } } }
fn _1222() where quorate_protocols::locking::messages::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Acquire> + From<Release> + From<Granted> + From<quorate_protocols::locking::messages::Held> + From<Released> + From<Redirect> + From<Open> + From<Opened> + From<Write> + From<quorate_protocols::locking::messages::Stored> + From<Refused> + Message {}
fn _1223() { is::<&'static [MessageWord]>(quorate_protocols::locking::messages::Message::WORDS) }
fn _1224(a: Acquire) { _ = Acquire { key: any::<Key>(), seq: any::<u32>(), token: any::<u32>() } }
fn _1225() where Acquire: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1226(a: Release) { _ = Release { key: any::<Key>(), seq: any::<u32>(), token: any::<u32>() } }
fn _1227() where Release: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1228(a: Granted) { _ = Granted { seq: any::<u32>(), token: any::<u32>() } }
fn _1229() where Granted: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1230(a: quorate_protocols::locking::messages::Held) { _ = quorate_protocols::locking::messages::Held { seq: any::<u32>() } }
fn _1231() where quorate_protocols::locking::messages::Held: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1232(a: Released) { _ = Released { seq: any::<u32>(), done: any::<bool>() } }
fn _1233() where Released: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1234(a: Redirect) { _ = Redirect { seq: any::<u32>(), to: any::<Option<NodeId>>() } }
fn _1235() where Redirect: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1236(a: Open) { _ = Open { key: any::<Key>(), token: any::<u32>(), request: any::<RequestId>() } }
fn _1237() where Open: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1238(a: Opened) { _ = Opened { token: any::<u32>(), request: any::<RequestId>(), value: any::<Option<Value>>(), before: any::<Option<Outcome>>() } }
fn _1239() where Opened: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1240(a: Write) { _ = Write { token: any::<u32>(), command: any::<Command>() } }
fn _1241() where Write: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1242(a: quorate_protocols::locking::messages::Stored) { _ = quorate_protocols::locking::messages::Stored { token: any::<u32>(), request: any::<RequestId>(), outcome: any::<Outcome>() } }
fn _1243() where quorate_protocols::locking::messages::Stored: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1244(a: Refused) { _ = Refused { token: any::<u32>(), highest: any::<u32>() } }
fn _1245() where Refused: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1246(a: &Section, b: &Disk, c: &mut Vec<Cell>) { quorate_protocols::locking::cells(a, b, c) }
fn _1247(a: &Terms, b: NodeId, c: &Section, d: &Disk, e: &mut Vec<Field>) { quorate_protocols::locking::fields(a, b, c, d, e) }
fn _1248(a: Hold) { _ = Hold { key: any::<Key>(), token: any::<u32>(), until: any::<LocalTime>(), over: any::<bool>() } }
fn _1249() where Hold: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1250() where Section: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Default {}
const fn _1251(a: &Section) { is::<Option<Hold>>(Section::hold(a)) }
fn _1252(a: &Section) { is::<Option<Lease>>(Section::lease(a)) }
fn _1253(a: &Section) { is::<Option<Key>>(Section::waits(a)) }
fn _1254(a: &Section) { is::<u8>(Section::role(a)) }
fn _1255(a: &Section) { is::<u32>(Section::waiting(a)) }
fn _1256<P: Locking>(a: &mut Section, b: Option<quorate_protocols::locking::Timer>, c: &mut Turn<'_, P>) { is::<Then>(Section::look::<P>(a, b, c)) }
fn _1257<P: Locking>(a: &mut Section, b: &Terms, c: Command, d: &mut Turn<'_, P>) { is::<Then>(Section::on_request::<P>(a, b, c, d)) }
fn _1258<P: Locking>(a: &mut Section, b: &Terms, c: Hold, d: &mut Turn<'_, P>) { Section::granted::<P>(a, b, c, d) }
fn _1259<P: Locking>(a: &mut Section, b: LocalTime, c: &mut Turn<'_, P>) { Section::prolonged::<P>(a, b, c) }
fn _1260<P: Locking>(a: &mut Section, b: &Terms, c: NodeId, d: &Opened, e: &mut Turn<'_, P>) { is::<Then>(Section::on_opened::<P>(a, b, c, d, e)) }
fn _1261<P: Locking>(a: &mut Section, b: &Terms, c: &mut Turn<'_, P>) { Section::on_work::<P>(a, b, c) }
fn _1262<P: Locking>(a: &mut Section, b: &Terms, c: NodeId, d: &quorate_protocols::locking::messages::Stored, e: &mut Turn<'_, P>) { is::<Then>(Section::on_stored::<P>(a, b, c, d, e)) }
fn _1263<P: Locking>(a: &mut Section, b: NodeId, c: &Refused, d: &mut Turn<'_, P>) { is::<Then>(Section::on_refused::<P>(a, b, c, d)) }
fn _1264<P: Locking>(a: &mut Section, b: &mut Turn<'_, P>) { is::<Then>(Section::on_lease::<P>(a, b)) }
fn _1265<P: Locking>(a: &mut Section, b: Hold, c: &mut Turn<'_, P>) { is::<Then>(Section::lose::<P>(a, b, c)) }
fn _1266<P: Locking>(a: &mut Section, b: Hold, c: &mut Turn<'_, P>) { is::<Then>(Section::start_over::<P>(a, b, c)) }
fn _1267<P: Locking>(a: &mut Section, b: &Terms, c: &mut Turn<'_, P>) { is::<Option<Then>>(Section::on_retry::<P>(a, b, c)) }
fn _1268(a: Then) { _ = Then { back: any::<Option<Hold>>(), ask: any::<Option<Key>>() } }
fn _1269() where Then: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1270<P: Locking>(a: NodeId, b: &mut Turn<'_, P>) { is::<Then>(quorate_protocols::locking::ignore::<P>(a, b)) }
fn _1271() { is::<Setting>(quorate_protocols::locking::RETRY) }
fn _1272(a: Role) { match a { Role::Client => {} Role::Waiting => {} Role::Holder => {} Role::Storage => {} } }
fn _1273() where Role: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1274() { is::<&'static [RoleWord]>(Role::WORDS) }
fn _1275() { is::<u8>(quorate_protocols::locking::SERVER) }
fn _1276(a: quorate_protocols::locking::Timer) { match a { quorate_protocols::locking::Timer::Retry => {} quorate_protocols::locking::Timer::Work => {} quorate_protocols::locking::Timer::Lease => {} quorate_protocols::locking::Timer::KeepAlive => {} } }
fn _1277() where quorate_protocols::locking::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1278() { is::<&'static [TimerWord]>(quorate_protocols::locking::Timer::WORDS) }
fn _1279() { is::<Setting>(quorate_protocols::locking::WORK) }
fn _1280(a: Storage) { _ = Storage {  } }
fn _1281() where Storage: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _1282<P: Locking>(a: &mut Disk, b: &Terms, c: NodeId, d: &Open, e: &mut Turn<'_, P>) { Storage::on_open::<P>(a, b, c, d, e) }
fn _1283<P: Locking>(a: &mut Disk, b: &Terms, c: NodeId, d: &Write, e: &mut Turn<'_, P>) { Storage::on_write::<P>(a, b, c, d, e) }
fn _1284(a: Why) { match a { Why::Start { token: a } => { is::<u32>(a) } Why::NameClient { to: a } => { is::<Option<NodeId>>(a) } Why::RefuseRequest {  } => {} Why::PassOver { waiting: a } => { is::<u32>(a) } Why::Awaited { waiting: a } => { is::<u32>(a) } Why::Queue { waiting: a } => { is::<u32>(a) } Why::Ask { seq: a } => { is::<u32>(a) } Why::FindHeld { seq: a } => { is::<u32>(a) } Why::FollowRedirect { from: a, to: b } => { is::<NodeId>(a); is::<Option<NodeId>>(b) } Why::Hold { token: a, left: b } => { is::<u32>(a); is::<u32>(b) } Why::TooLate { token: a } => { is::<u32>(a) } Why::Prolong { token: a, left: b } => { is::<u32>(a); is::<u32>(b) } Why::KeepAlive { token: a } => { is::<u32>(a) } Why::Work { token: a, value: b } => { is::<u32>(a); is::<Option<Value>>(b) } Why::Write { token: a } => { is::<u32>(a) } Why::WriteLate { token: a } => { is::<u32>(a) } Why::Finish { token: a } => { is::<u32>(a) } Why::DoneBefore { token: a } => { is::<u32>(a) } Why::DoneMeanwhile {  } => {} Why::CarryOn { token: a } => { is::<u32>(a) } Why::FindOther { token: a, value: b } => { is::<u32>(a); is::<Option<Value>>(b) } Why::ReadBack { value: a } => { is::<Option<Value>>(a) } Why::Fenced { token: a, highest: b } => { is::<u32>(a); is::<u32>(b) } Why::LoseLease { token: a } => { is::<u32>(a) } Why::LeaseOver { token: a } => { is::<u32>(a) } Why::AskStorage {  } => {} Why::Let { from: a, token: b } => { is::<NodeId>(a); is::<u32>(b) } Why::LetOld { from: a, token: b, highest: c } => { is::<NodeId>(a); is::<u32>(b); is::<u32>(c) } Why::RefuseToken { from: a, token: b, highest: c } => { is::<NodeId>(a); is::<u32>(b); is::<u32>(c) } Why::StoredBefore { from: a, token: b } => { is::<NodeId>(a); is::<u32>(b) } Why::ReadOnly { from: a } => { is::<NodeId>(a) } Why::Grant { to: a, token: b } => { is::<NodeId>(a); is::<u32>(b) } Why::SayHeld { to: a } => { is::<NodeId>(a) } Why::TakeBack { from: a } => { is::<NodeId>(a) } Why::NotOwner { from: a } => { is::<NodeId>(a) } Why::TakeUnchecked { from: a } => { is::<NodeId>(a) } Why::Ignore { from: a } => { is::<NodeId>(a) } Why::LetOthers {  } => {} Why::Unneeded { token: a } => { is::<u32>(a) } Why::WriteAgainLate { token: a } => { is::<u32>(a) } Why::IgnoreTimer {  } => {} } }
fn _1285() where Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1286() { is::<&'static [RuleWord]>(Why::WORDS) }
fn _1287(a: Crew) { _ = Crew { servers: any::<NodeSet>(), clients: any::<NodeSet>(), storage: any::<NodeId>() } }
fn _1288() where Crew: Send + Sync + Clone + std::fmt::Debug {}
fn _1289(a: &[u8]) { is::<Crew>(Crew::of(a)) }
fn _1290(a: Terms) { _ = Terms { crew: any::<Crew>(), work: any::<SpanRange>(), retry: any::<SpanRange>(), fencing: any::<bool>(), late_writes: any::<bool>() } }
fn _1291() where Terms: Send + Sync + Clone + std::fmt::Debug {}
fn _1292(a: &[u8], b: &Settings, c: bool) { is::<Terms>(Terms::new(a, b, c)) }
fn _1293(a: &Spec, b: &Setup<'_>) { is::<Rule>(quorate_protocols::locking::granting(a, b)) }
fn _1294(a: &Setup<'_>) { is::<u64>(quorate_protocols::locking::turn(a)) }
fn _1295(a: &Setup<'_>) { is::<u64>(quorate_protocols::locking::turns(a)) }
fn _1296(a: Disk) { _ = Disk { seq: any::<u32>(), store: any::<Kv>(), highest: any::<std::collections::BTreeMap<Key, u32>>(), access: any::<Option<Access>>() } }
fn _1297() where Disk: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1298(a: &mut Disk, b: &Put) { Disk::apply(a, b) }
fn _1299(a: &Disk) { is::<u32>(Disk::accesses(a)) }
fn _1300(a: Put) { match a { Put::Seq { 0: a } => { is::<u32>(a) } Put::Access { 0: a } => { is::<Access>(a) } Put::Store { 0: a, 1: b } => { is::<Access>(a); is::<Command>(b) } } }
fn _1301() where Put: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1302<This: Locking>(a: quorate_protocols::locking::messages::Message) { is::<<This as Protocol>::Message>(<This as Locking>::say(a)) }
fn _1303<This: Locking>(a: quorate_protocols::locking::Timer) { is::<<This as Protocol>::Timer>(<This as Locking>::time(a)) }
fn _1304<This: Locking>(a: Put) { is::<<<This as Protocol>::Durable as Durable>::Write>(<This as Locking>::note(a)) }
fn _1305<This: Locking>() { is::<bool>(<This as Locking>::ORDERED) }
fn _1306<This: Locking>(a: &Disk, b: Command, c: &mut Turn<'_, This>) { <This as Locking>::stored(a, b, c) }
fn _1307<P: Locking>(a: &mut Disk, b: Put, c: &mut Turn<'_, P>) { quorate_protocols::locking::write::<P>(a, b, c) }
fn _1308(a: Candidate) { _ = Candidate { votes: any::<Tally>() } }
fn _1309() where Candidate: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1310(a: PreCandidate) { _ = PreCandidate { votes: any::<Tally>() } }
fn _1311() where PreCandidate: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1312(a: Config) { is::<&Rule>(&a.rule); is::<&NodeSet>(&a.servers); is::<&u8>(&a.changes); is::<&Set>(&a.set); is::<&Reads>(&a.reads); is::<&Span>(&a.lease); is::<&MachineSetup>(&a.machine); is::<&Flaws>(&a.flaws) }
fn _1313() where Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1314(a: &Setup<'_>) { is::<Config>(Config::new(a)) }
fn _1315(a: &mut Config, b: &[Rule]) { Config::plan(a, b) }
fn _1316(a: &Config, b: InForce) { is::<&Rule>(Config::in_force(a, b)) }
fn _1317(a: &Config, b: u8, c: u8) { is::<bool>(Config::at_once(a, b, c)) }
fn _1318(a: &Config) { is::<bool>(Config::holds_to_leader(a)) }
fn _1319(a: &Config) { is::<bool>(Config::leases(a)) }
fn _1320(a: &Config) { is::<SpanRange>(Config::election_least(a)) }
fn _1321(a: &Config) { is::<bool>(Config::minds_contact(a)) }
fn _1322(a: quorate_protocols::raft::Durable) { _ = quorate_protocols::raft::Durable { term: any::<Term>(), voted_for: any::<Option<NodeId>>(), log: any::<Log>(), snapshot: any::<Option<std::sync::Arc<Snapshot>>>() } }
fn _1323() where quorate_protocols::raft::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1324(a: &[Term], b: Term) { is::<quorate_protocols::raft::Durable>(quorate_protocols::raft::Durable::with_log(a, b)) }
fn _1325(a: quorate_protocols::raft::Write) { match a { quorate_protocols::raft::Write::Vote { term: a, voted_for: b } => { is::<Term>(a); is::<Option<NodeId>>(b) } quorate_protocols::raft::Write::Append { 0: a } => { is::<Entries>(a) } quorate_protocols::raft::Write::Truncate { 0: a } => { is::<Index>(a) } quorate_protocols::raft::Write::Snapshot { 0: a } => { is::<std::sync::Arc<Snapshot>>(a) } } }
fn _1326() where quorate_protocols::raft::Write: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1327(a: Follower) { is::<&Option<NodeId>>(&a.leader); is::<&bool>(&a.in_touch) }
fn _1328() where Follower: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1329() where Leader: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1330() where Members: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1331(a: quorate_protocols::raft::Step) { _ = quorate_protocols::raft::Step { index: any::<Index>(), in_force: any::<InForce>(), request: any::<RequestId>() } }
fn _1332() where quorate_protocols::raft::Step: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1333(a: AppendEntries) { _ = AppendEntries { term: any::<Term>(), prev: any::<EntryId>(), acknowledged: any::<bool>(), commit: any::<Index>(), entries: any::<Entries>(), round: any::<u32>() } }
fn _1334() where AppendEntries: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1336() where Appended: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1337(a: Entries) { match a { Entries::None => {} Entries::One { 0: a } => { is::<Entry>(a) } Entries::Many { 0: a } => { is::<std::sync::Arc<[Entry]>>(a) } } }
fn _1338() where Entries: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1339(a: &[Entry]) { is::<Entries>(Entries::of(a)) }
fn _1340(a: &Entries) { is::<&[Entry]>(Entries::as_slice(a)) }
fn _1341(a: &Entries) { is::<u32>(Entries::len(a)) }
fn _1342(a: &Entries) { is::<bool>(Entries::is_empty(a)) }
fn _1343(a: InstallSnapshot) { _ = InstallSnapshot { term: any::<Term>(), snapshot: any::<std::sync::Arc<Snapshot>>() } }
fn _1344() where InstallSnapshot: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1345(a: quorate_protocols::raft::Message) { match a { quorate_protocols::raft::Message::PreVote { 0: a } => { is::<PreVote>(a) } quorate_protocols::raft::Message::PreVoted { 0: a } => { is::<PreVoted>(a) } quorate_protocols::raft::Message::RequestVote { 0: a } => { is::<RequestVote>(a) } quorate_protocols::raft::Message::Voted { 0: a } => { is::<Voted>(a) } quorate_protocols::raft::Message::AppendEntries { 0: a } => { is::<AppendEntries>(a) } quorate_protocols::raft::Message::Appended { 0: a } => { is::<Appended>(a) } quorate_protocols::raft::Message::Rejected { 0: a } => { is::<Rejected>(a) } quorate_protocols::raft::Message::InstallSnapshot { 0: a } => { is::<InstallSnapshot>(a) } quorate_protocols::raft::Message::TimeoutNow { 0: a } => { is::<TimeoutNow>(a) } } }
fn _1346() where quorate_protocols::raft::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<PreVote> + From<PreVoted> + From<RequestVote> + From<Voted> + From<AppendEntries> + From<Appended> + From<Rejected> + From<InstallSnapshot> + From<TimeoutNow> + Message {}
const fn _1347(a: &quorate_protocols::raft::Message) { is::<Term>(quorate_protocols::raft::Message::term(a)) }
fn _1348() { is::<&'static [MessageWord]>(quorate_protocols::raft::Message::WORDS) }
fn _1349(a: PreVote) { _ = PreVote { term: any::<Term>(), last: any::<EntryId>() } }
fn _1350() where PreVote: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1351(a: PreVoted) { _ = PreVoted { term: any::<Term>(), granted: any::<bool>() } }
fn _1352() where PreVoted: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1353(a: Rejected) { _ = Rejected { term: any::<Term>(), prev_index: any::<Index>(), acknowledged: any::<bool>(), hint: any::<EntryId>(), round: any::<u32>() } }
fn _1354() where Rejected: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1355(a: RequestVote) { _ = RequestVote { term: any::<Term>(), last: any::<EntryId>(), told: any::<bool>() } }
fn _1356() where RequestVote: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1357(a: TimeoutNow) { _ = TimeoutNow { term: any::<Term>() } }
fn _1358() where TimeoutNow: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1359(a: Voted) { _ = Voted { term: any::<Term>(), granted: any::<bool>(), last: any::<EntryId>() } }
fn _1360() where Voted: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1361() where Raft: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1362(a: &Raft, b: &Config) { Raft::invariants(a, b) }
fn _1363(a: quorate_protocols::raft::Role) { match a { quorate_protocols::raft::Role::Follower { 0: a } => { is::<Follower>(a) } quorate_protocols::raft::Role::PreCandidate { 0: a } => { is::<PreCandidate>(a) } quorate_protocols::raft::Role::Candidate { 0: a } => { is::<Candidate>(a) } quorate_protocols::raft::Role::Leader { 0: a } => { is::<Leader>(a) } } }
fn _1364() where quorate_protocols::raft::Role: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1365(a: Reads) { match a { Reads::Log => {} Reads::ReadIndex => {} Reads::Lease => {} Reads::Local => {} } }
fn _1366() where Reads: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1367() where Rounds: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1368() where Server: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1369(a: Snapshot) { _ = Snapshot { base: any::<Base>(), members: any::<quorate_protocols::raft::Step>(), machine: any::<Machine>() } }
fn _1370() where Snapshot: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1371() { is::<usize>(quorate_protocols::raft::COMMIT) }
fn _1372(a: ChangesBy) { match a { ChangesBy::Joint => {} ChangesBy::Single => {} } }
fn _1373() where ChangesBy: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _1374() { is::<SettingKind>(ChangesBy::KIND) }
fn _1375(a: ChangesBy) { is::<Text>(ChangesBy::name(a)) }
fn _1376() { is::<usize>(quorate_protocols::raft::ELECT) }
fn _1377(a: Flaws) { _ = Flaws { counts_old_term: any::<bool>(), votes_without_log: any::<bool>(), forgets_vote: any::<bool>(), truncates_always: any::<bool>(), single_step: any::<bool>(), early_change: any::<bool>(), local_reads: any::<bool>(), forgets_promise: any::<bool>(), lease_drifts: any::<bool>() } }
fn _1378() where Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1379() { is::<&'static [Flaw]>(Flaws::FLAWS) }
fn _1380(a: &Settings) { is::<Flaws>(Flaws::of(a)) }
fn _1381(a: Office) { match a { Office::Follower => {} Office::PreCandidate => {} Office::Candidate => {} Office::Leader => {} } }
fn _1382() where Office: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1383() { is::<&'static [RoleWord]>(Office::WORDS) }
fn _1384(a: ReadsBy) { match a { ReadsBy::Log => {} ReadsBy::ReadIndex => {} ReadsBy::Lease => {} } }
fn _1385() where ReadsBy: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _1386() { is::<SettingKind>(ReadsBy::KIND) }
fn _1387(a: ReadsBy) { is::<Text>(ReadsBy::name(a)) }
fn _1388() { is::<Spec>(quorate_protocols::raft::SPEC) }
fn _1389(a: Set) { _ = Set { election: any::<SpanRange>(), heartbeat: any::<Span>(), prevote: any::<bool>(), checkquorum: any::<bool>(), batch: any::<u32>(), reads: any::<ReadsBy>(), drift: any::<u32>(), snapshot_every: any::<u32>(), change: any::<ChangesBy>(), back_up: any::<_>(), machine: any::<Offered>() } }
fn _1390() where Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1391() { is::<&'static [Setting]>(Set::SETTINGS) }
fn _1392(a: &Settings) { is::<Set>(Set::of(a)) }
fn _1393(a: quorate_protocols::raft::Timer) { match a { quorate_protocols::raft::Timer::Election => {} quorate_protocols::raft::Timer::Heartbeat => {} quorate_protocols::raft::Timer::Contact => {} quorate_protocols::raft::Timer::Quorum => {} quorate_protocols::raft::Timer::Transfer => {} } }
fn _1394() where quorate_protocols::raft::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1395() { is::<&'static [TimerWord]>(quorate_protocols::raft::Timer::WORDS) }
fn _1396(a: Transfer) { _ = Transfer { to: any::<NodeId>(), told: any::<bool>() } }
fn _1397() where Transfer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1398(a: quorate_protocols::raft::Why) { match a { quorate_protocols::raft::Why::Start { term: a, last_index: b } => { is::<Term>(a); is::<Index>(b) } quorate_protocols::raft::Why::ForgetVote { term: a } => { is::<Term>(a) } quorate_protocols::raft::Why::Campaign { term: a, last_index: b, last_term: c } => { is::<Term>(a); is::<Index>(b); is::<Term>(c) } quorate_protocols::raft::Why::AskFirst { term: a, last_index: b, last_term: c } => { is::<Term>(a); is::<Index>(b); is::<Term>(c) } quorate_protocols::raft::Why::WinPreVote { term: a, weight: b, threshold: c } => { is::<Term>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::raft::Why::LosePreVote { term: a } => { is::<Term>(a) } quorate_protocols::raft::Why::GrantVote { candidate: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::RepeatVote { candidate: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::GrantVoteBlindly { candidate: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::RefuseVoteStale { candidate: a, term: b, mine: c } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c) } quorate_protocols::raft::Why::RefuseVoteTaken { candidate: a, term: b, voted_for: c } => { is::<NodeId>(a); is::<Term>(b); is::<Option<NodeId>>(c) } quorate_protocols::raft::Why::RefuseVoteOlder { candidate: a, last_term: b, mine: c } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c) } quorate_protocols::raft::Why::RefuseVoteShorter { candidate: a, last_index: b, mine: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::raft::Why::GrantPreVote { candidate: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::RefusePreVoteLed { candidate: a, term: b, leader: c } => { is::<NodeId>(a); is::<Term>(b); is::<NodeId>(c) } quorate_protocols::raft::Why::IgnoreDisruptive { candidate: a, term: b, leader: c } => { is::<NodeId>(a); is::<Term>(b); is::<NodeId>(c) } quorate_protocols::raft::Why::CountVote { voter: a, term: b, weight: c, threshold: d } => { is::<NodeId>(a); is::<Term>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::raft::Why::CountRefusal { voter: a, term: b, weight: c, threshold: d } => { is::<NodeId>(a); is::<Term>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::raft::Why::LoseElection { term: a } => { is::<Term>(a) } quorate_protocols::raft::Why::BecomeLeader { term: a, weight: b, threshold: c } => { is::<Term>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::raft::Why::StartTerm { term: a, index: b } => { is::<Term>(a); is::<Index>(b) } quorate_protocols::raft::Why::AdoptTerm { term: a, from: b, before: c } => { is::<Term>(a); is::<NodeId>(b); is::<Term>(c) } quorate_protocols::raft::Why::StepDown { term: a, from: b, before: c } => { is::<Term>(a); is::<NodeId>(b); is::<Term>(c) } quorate_protocols::raft::Why::StepDownAlone { term: a, weight: b, threshold: c } => { is::<Term>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::raft::Why::KeepLeading { term: a, weight: b, threshold: c } => { is::<Term>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::raft::Why::FollowLeader { leader: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::RefuseRival { rival: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::LoseTouch { leader: a } => { is::<NodeId>(a) } quorate_protocols::raft::Why::AppendRequest { client: a, seq: b, index: c, term: d } => { is::<u32>(a); is::<u32>(b); is::<Index>(c); is::<Term>(d) } quorate_protocols::raft::Why::AwaitRetry { client: a, seq: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::raft::Why::AnswerRetry { client: a, seq: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::raft::Why::Redirect { leader: a } => { is::<NodeId>(a) } quorate_protocols::raft::Why::NoLeader {  } => {} quorate_protocols::raft::Why::SendHeartbeats { term: a, commit: b } => { is::<Term>(a); is::<Index>(b) } quorate_protocols::raft::Why::Suspect { follower: a, next: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::raft::Why::CountAppended { follower: a, matched: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::raft::Why::KnewAppended { follower: a, matched: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::raft::Why::BackUp { follower: a, prev_index: b, next: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::raft::Why::IgnoreRefusal { follower: a, prev_index: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::raft::Why::FollowerLost { follower: a, matched: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::raft::Why::Commit { index: a, term: b, threshold: c } => { is::<Index>(a); is::<Term>(b); is::<Weight>(c) } quorate_protocols::raft::Why::CommitSome { index: a, term: b, threshold: c } => { is::<Index>(a); is::<Term>(b); is::<Weight>(c) } quorate_protocols::raft::Why::CommitBefore { index: a, earlier: b, term: c } => { is::<Index>(a); is::<Index>(b); is::<Term>(c) } quorate_protocols::raft::Why::HoldBack { index: a, entry_term: b, term: c } => { is::<Index>(a); is::<Term>(b); is::<Term>(c) } quorate_protocols::raft::Why::CommitOldTerm { index: a, entry_term: b, term: c } => { is::<Index>(a); is::<Term>(b); is::<Term>(c) } quorate_protocols::raft::Why::HearHeartbeat { leader: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::Append { leader: a, first: b, last: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::raft::Why::HaveAlready { leader: a, last: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::raft::Why::RefuseGap { leader: a, prev_index: b, last_index: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::raft::Why::RefuseMismatch { leader: a, prev_index: b, prev_term: c, mine: d } => { is::<NodeId>(a); is::<Index>(b); is::<Term>(c); is::<Term>(d) } quorate_protocols::raft::Why::RefuseStaleLeader { leader: a, term: b, mine: c } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c) } quorate_protocols::raft::Why::Truncate { index: a, mine: b, theirs: c, leader: d } => { is::<Index>(a); is::<Term>(b); is::<Term>(c); is::<NodeId>(d) } quorate_protocols::raft::Why::TruncateBlindly { index: a, last_index: b, leader: c } => { is::<Index>(a); is::<Index>(b); is::<NodeId>(c) } quorate_protocols::raft::Why::LoseCommitted { index: a, commit: b, leader: c } => { is::<Index>(a); is::<Index>(b); is::<NodeId>(c) } quorate_protocols::raft::Why::LearnCommit { commit: a, leader: b } => { is::<Index>(a); is::<NodeId>(b) } quorate_protocols::raft::Why::IgnoreStale { from: a, term: b, mine: c } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c) } quorate_protocols::raft::Why::IgnoreLateVote { voter: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::IgnoreAnswer { from: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::IgnoreTimer {  } => {} quorate_protocols::raft::Why::RefuseChange { to: a } => { is::<u32>(a) } quorate_protocols::raft::Why::ChangeIsMade { to: a } => { is::<u32>(a) } quorate_protocols::raft::Why::OneChangeAtATime { to: a, under_way: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::raft::Why::AwaitChange { to: a, index: b } => { is::<u32>(a); is::<Index>(b) } quorate_protocols::raft::Why::AwaitOwnCommit { to: a, term: b } => { is::<u32>(a); is::<Term>(b) } quorate_protocols::raft::Why::AwaitLearner { to: a, learner: b, matched: c, commit: d } => { is::<u32>(a); is::<NodeId>(b); is::<Index>(c); is::<Index>(d) } quorate_protocols::raft::Why::BeginJoint { to: a, index: b, term: c } => { is::<u32>(a); is::<Index>(b); is::<Term>(c) } quorate_protocols::raft::Why::BeginAtOnce { to: a, index: b, term: c } => { is::<u32>(a); is::<Index>(b); is::<Term>(c) } quorate_protocols::raft::Why::BeginBlindly { to: a, index: b, term: c } => { is::<u32>(a); is::<Index>(b); is::<Term>(c) } quorate_protocols::raft::Why::BeginTooEarly { to: a, index: b, term: c } => { is::<u32>(a); is::<Index>(b); is::<Term>(c) } quorate_protocols::raft::Why::FinishJoint { to: a, index: b, next: c } => { is::<u32>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::raft::Why::FinishChange { to: a, index: b } => { is::<u32>(a); is::<Index>(b) } quorate_protocols::raft::Why::TakeUpJoint { to: a, index: b, leader: c } => { is::<u32>(a); is::<Index>(b); is::<NodeId>(c) } quorate_protocols::raft::Why::TakeUpChange { to: a, index: b, leader: c } => { is::<u32>(a); is::<Index>(b); is::<NodeId>(c) } quorate_protocols::raft::Why::RollBackChange { index: a, leader: b, now: c } => { is::<Index>(a); is::<NodeId>(b); is::<u32>(c) } quorate_protocols::raft::Why::LeaveOffice { term: a, to: b } => { is::<Term>(a); is::<u32>(b) } quorate_protocols::raft::Why::StayLearner { term: a } => { is::<Term>(a) } quorate_protocols::raft::Why::HoldRead { client: a, seq: b, index: c, round: d } => { is::<u32>(a); is::<u32>(b); is::<Index>(c); is::<u32>(d) } quorate_protocols::raft::Why::HoldReadForTerm { client: a, seq: b, term: c } => { is::<u32>(a); is::<u32>(b); is::<Term>(c) } quorate_protocols::raft::Why::AwaitRound { client: a, seq: b, round: c } => { is::<u32>(a); is::<u32>(b); is::<u32>(c) } quorate_protocols::raft::Why::ServeRead { client: a, seq: b, index: c, round: d } => { is::<u32>(a); is::<u32>(b); is::<Index>(c); is::<u32>(d) } quorate_protocols::raft::Why::ReadByLease { client: a, seq: b, index: c } => { is::<u32>(a); is::<u32>(b); is::<Index>(c) } quorate_protocols::raft::Why::ReadByBadLease { client: a, seq: b, index: c } => { is::<u32>(a); is::<u32>(b); is::<Index>(c) } quorate_protocols::raft::Why::ReadLocally { client: a, seq: b, index: c } => { is::<u32>(a); is::<u32>(b); is::<Index>(c) } quorate_protocols::raft::Why::KeepPromise {  } => {} quorate_protocols::raft::Why::StayBound { candidate: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::ForgetPromise { term: a } => { is::<Term>(a) } quorate_protocols::raft::Why::HoldStill { term: a } => { is::<Term>(a) } quorate_protocols::raft::Why::TakeSnapshot { index: a, term: b, entries: c } => { is::<Index>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::raft::Why::SendSnapshot { follower: a, next: b, index: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::raft::Why::InstallSnapshot { leader: a, index: b, last_index: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::raft::Why::HaveSnapshot { leader: a, index: b, commit: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::raft::Why::HandOver { to: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::TellToStand { to: a, index: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::raft::Why::StandAtOnce { leader: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::IgnoreTimeoutNow { from: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::GiveUpTransfer { to: a } => { is::<NodeId>(a) } quorate_protocols::raft::Why::NobodyToHandTo {  } => {} quorate_protocols::raft::Why::RefuseWhileHanding { to: a } => { is::<NodeId>(a) } quorate_protocols::raft::Why::GiveWay { to: a, other: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::raft::Why::GiveUpLearner { to: a, learner: b } => { is::<u32>(a); is::<NodeId>(b) } quorate_protocols::raft::Why::KeepOffice { candidate: a, term: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::raft::Why::FitsNow { leader: a, prev_index: b } => { is::<NodeId>(a); is::<Index>(b) } } }
fn _1399() where quorate_protocols::raft::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1400() { is::<&'static [RuleWord]>(quorate_protocols::raft::Why::WORDS) }
fn _1401() where Overtaken: Send + Sync + Clone + std::fmt::Debug + Default + Sometimes {}
fn _1402(a: quorate_protocols::multi_paxos::Candidate) { _ = quorate_protocols::multi_paxos::Candidate { promises: any::<Tally>(), reports: any::<std::collections::BTreeMap<Index, Report>>() } }
fn _1403() where quorate_protocols::multi_paxos::Candidate: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1404(a: Report) { _ = Report { chosen: any::<bool>(), entry: any::<Entry>() } }
fn _1405() where Report: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1406(a: quorate_protocols::multi_paxos::Config) { _ = quorate_protocols::multi_paxos::Config { rule: any::<Rule>(), set: any::<quorate_protocols::multi_paxos::Set>(), machine: any::<MachineSetup>(), lease: any::<Option<Span>>(), flaws: any::<quorate_protocols::multi_paxos::Flaws>() } }
fn _1407() where quorate_protocols::multi_paxos::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1408(a: &Setup<'_>) { is::<quorate_protocols::multi_paxos::Config>(quorate_protocols::multi_paxos::Config::new(a)) }
fn _1409(a: quorate_protocols::multi_paxos::Durable) { _ = quorate_protocols::multi_paxos::Durable { promised: any::<Ballot>(), log: any::<Log>(), beyond: any::<std::collections::BTreeMap<Index, Entry>>(), chosen: any::<Index>(), snapshot: any::<Option<std::sync::Arc<Machine>>>() } }
fn _1410() where quorate_protocols::multi_paxos::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1411(a: &quorate_protocols::multi_paxos::Durable, b: Index) { is::<Option<&Entry>>(quorate_protocols::multi_paxos::Durable::held(a, b)) }
fn _1412(a: &quorate_protocols::multi_paxos::Durable, b: Index) { is::<_>(quorate_protocols::multi_paxos::Durable::held_from(a, b)) }
fn _1413(a: quorate_protocols::multi_paxos::Write) { match a { quorate_protocols::multi_paxos::Write::Promised { 0: a } => { is::<Ballot>(a) } quorate_protocols::multi_paxos::Write::Hold { slots: a, chosen: b } => { is::<Slots>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Write::Compact { 0: a, 1: b } => { is::<Index>(a); is::<std::sync::Arc<Machine>>(b) } quorate_protocols::multi_paxos::Write::Install { 0: a, 1: b } => { is::<Base>(a); is::<std::sync::Arc<Machine>>(b) } } }
fn _1414() where quorate_protocols::multi_paxos::Write: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _1415(a: quorate_protocols::multi_paxos::Leader) { is::<&Index>(&a.next); is::<&std::collections::BTreeMap<Index, Proposal>>(&a.open); is::<&std::collections::VecDeque<Command>>(&a.queue); is::<&Vec<Command>>(&a.deferred) }
fn _1416() where quorate_protocols::multi_paxos::Leader: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1417(a: Proposal) { _ = Proposal { accepts: any::<Tally>(), chosen: any::<bool>() } }
fn _1418() where Proposal: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1419(a: Told) { _ = Told { ballot: any::<Ballot>(), chosen: any::<Index>(), behind: any::<u64>() } }
fn _1420() where Told: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1421(a: Accept) { _ = Accept { ballot: any::<Ballot>(), slot: any::<Index>(), command: any::<Command>(), chosen: any::<Index>() } }
fn _1422() where Accept: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1423(a: Accepted) { _ = Accepted { ballot: any::<Ballot>(), slot: any::<Index>() } }
fn _1424() where Accepted: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1425(a: Chosen) { _ = Chosen { ballot: any::<Ballot>(), slots: any::<Slots>() } }
fn _1426() where Chosen: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1427(a: quorate_protocols::multi_paxos::Heard) { _ = quorate_protocols::multi_paxos::Heard { ballot: any::<Ballot>(), at: any::<u32>() } }
fn _1428() where quorate_protocols::multi_paxos::Heard: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1429(a: Heartbeat) { _ = Heartbeat { ballot: any::<Ballot>(), chosen: any::<Index>(), behind: any::<u64>(), at: any::<u32>() } }
fn _1430() where Heartbeat: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1431(a: Learn) { _ = Learn { ballot: any::<Ballot>(), first: any::<Index>() } }
fn _1432() where Learn: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1433(a: quorate_protocols::multi_paxos::Message) { match a { quorate_protocols::multi_paxos::Message::Prepare { 0: a } => { is::<Prepare>(a) } quorate_protocols::multi_paxos::Message::Promise { 0: a } => { is::<Promise>(a) } quorate_protocols::multi_paxos::Message::Accept { 0: a } => { is::<Accept>(a) } quorate_protocols::multi_paxos::Message::Accepted { 0: a } => { is::<Accepted>(a) } quorate_protocols::multi_paxos::Message::Nack { 0: a } => { is::<Nack>(a) } quorate_protocols::multi_paxos::Message::Heartbeat { 0: a } => { is::<Heartbeat>(a) } quorate_protocols::multi_paxos::Message::Heard { 0: a } => { is::<quorate_protocols::multi_paxos::Heard>(a) } quorate_protocols::multi_paxos::Message::Learn { 0: a } => { is::<Learn>(a) } quorate_protocols::multi_paxos::Message::Chosen { 0: a } => { is::<Chosen>(a) } quorate_protocols::multi_paxos::Message::Snapshot { 0: a } => { is::<quorate_protocols::multi_paxos::Snapshot>(a) } } }
fn _1434() where quorate_protocols::multi_paxos::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Prepare> + From<Promise> + From<Accept> + From<Accepted> + From<Nack> + From<Heartbeat> + From<quorate_protocols::multi_paxos::Heard> + From<Learn> + From<Chosen> + From<quorate_protocols::multi_paxos::Snapshot> + Message {}
const fn _1435(a: &quorate_protocols::multi_paxos::Message) { is::<Ballot>(quorate_protocols::multi_paxos::Message::ballot(a)) }
fn _1436() { is::<&'static [MessageWord]>(quorate_protocols::multi_paxos::Message::WORDS) }
fn _1437(a: Nack) { _ = Nack { ballot: any::<Ballot>(), promised: any::<Ballot>() } }
fn _1438() where Nack: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1439(a: Prepare) { _ = Prepare { ballot: any::<Ballot>(), first: any::<Index>() } }
fn _1440() where Prepare: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1441(a: Promise) { _ = Promise { ballot: any::<Ballot>(), first: any::<Index>(), chosen: any::<Index>(), slots: any::<Slots>() } }
fn _1442() where Promise: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1443(a: Slots) { match a { Slots::One { 0: a } => { is::<(Index, Entry)>(a) } Slots::Many { 0: a } => { is::<std::sync::Arc<[(Index, Entry)]>>(a) } } }
fn _1444() where Slots: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + FromIterator<(Index, Entry)> {}
fn _1445(a: &Slots) { is::<&[(Index, Entry)]>(Slots::as_slice(a)) }
fn _1446(a: quorate_protocols::multi_paxos::Snapshot) { _ = quorate_protocols::multi_paxos::Snapshot { ballot: any::<Ballot>(), base: any::<Base>(), machine: any::<std::sync::Arc<Machine>>() } }
fn _1447() where quorate_protocols::multi_paxos::Snapshot: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1448() where MultiPaxos: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1449(a: &MultiPaxos, b: &quorate_protocols::multi_paxos::Config) { MultiPaxos::invariants(a, b) }
fn _1450() where Node: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1451(a: quorate_protocols::multi_paxos::Role) { match a { quorate_protocols::multi_paxos::Role::Follower { leader: a } => { is::<Option<NodeId>>(a) } quorate_protocols::multi_paxos::Role::Candidate { 0: a } => { is::<quorate_protocols::multi_paxos::Candidate>(a) } quorate_protocols::multi_paxos::Role::Leader { 0: a } => { is::<quorate_protocols::multi_paxos::Leader>(a) } } }
fn _1452() where quorate_protocols::multi_paxos::Role: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1453() { is::<usize>(quorate_protocols::multi_paxos::ACCEPT) }
fn _1454(a: quorate_protocols::multi_paxos::Flaws) { _ = quorate_protocols::multi_paxos::Flaws { long_lease: any::<bool>(), skips_gaps: any::<bool>(), fresh_first: any::<bool>() } }
fn _1455() where quorate_protocols::multi_paxos::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1456() { is::<&'static [Flaw]>(quorate_protocols::multi_paxos::Flaws::FLAWS) }
fn _1457(a: &Settings) { is::<quorate_protocols::multi_paxos::Flaws>(quorate_protocols::multi_paxos::Flaws::of(a)) }
fn _1458(a: quorate_protocols::multi_paxos::Office) { match a { quorate_protocols::multi_paxos::Office::Follower => {} quorate_protocols::multi_paxos::Office::Candidate => {} quorate_protocols::multi_paxos::Office::Leader => {} } }
fn _1459() where quorate_protocols::multi_paxos::Office: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1460() { is::<&'static [RoleWord]>(quorate_protocols::multi_paxos::Office::WORDS) }
fn _1461() { is::<usize>(quorate_protocols::multi_paxos::PREPARE) }
fn _1462() { is::<Spec>(quorate_protocols::multi_paxos::SPEC) }
fn _1463(a: quorate_protocols::multi_paxos::Set) { _ = quorate_protocols::multi_paxos::Set { election: any::<SpanRange>(), heartbeat: any::<Span>(), leases: any::<bool>(), window: any::<u32>(), snapshot: any::<u32>(), machine: any::<Offered>() } }
fn _1464() where quorate_protocols::multi_paxos::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1465() { is::<&'static [Setting]>(quorate_protocols::multi_paxos::Set::SETTINGS) }
fn _1466(a: &Settings) { is::<quorate_protocols::multi_paxos::Set>(quorate_protocols::multi_paxos::Set::of(a)) }
fn _1467(a: quorate_protocols::multi_paxos::Timer) { match a { quorate_protocols::multi_paxos::Timer::Election => {} quorate_protocols::multi_paxos::Timer::Heartbeat => {} } }
fn _1468() where quorate_protocols::multi_paxos::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1469() { is::<&'static [TimerWord]>(quorate_protocols::multi_paxos::Timer::WORDS) }
fn _1470(a: quorate_protocols::multi_paxos::Why) { match a { quorate_protocols::multi_paxos::Why::Start {  } => {} quorate_protocols::multi_paxos::Why::Restart { promised: a, chosen: b, last: c } => { is::<Ballot>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::multi_paxos::Why::Prepare { ballot: a, first: b } => { is::<Ballot>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Why::PrepareAgain { ballot: a, first: b } => { is::<Ballot>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Why::Promise { ballot: a, first: b } => { is::<Ballot>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Why::PromiseReporting { ballot: a, first: b, reported: c } => { is::<Ballot>(a); is::<Index>(b); is::<u32>(c) } quorate_protocols::multi_paxos::Why::PromiseAgain { ballot: a } => { is::<Ballot>(a) } quorate_protocols::multi_paxos::Why::Refuse { from: a, ballot: b, promised: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::multi_paxos::Why::CountPromise { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::CountReport { from: a, ballot: b, reported: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<u32>(c) } quorate_protocols::multi_paxos::Why::AwaitSnapshot { from: a, ballot: b, first: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Index>(c) } quorate_protocols::multi_paxos::Why::GiveUp { to: a, ballot: b, mine: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::multi_paxos::Why::StepDown { to: a, ballot: b, mine: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::multi_paxos::Why::HearHigher { from: a, ballot: b, mine: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::multi_paxos::Why::BecomeLeader { ballot: a, first: b, weight: c, threshold: d } => { is::<Ballot>(a); is::<Index>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::multi_paxos::Why::ProposeAgain { slot: a, ballot: b, earlier: c, value: d } => { is::<Index>(a); is::<Ballot>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::multi_paxos::Why::FillGap { slot: a, ballot: b } => { is::<Index>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::KnowChosen { slot: a, value: b } => { is::<Index>(a); is::<Option<Value>>(b) } quorate_protocols::multi_paxos::Why::DeferReports { first: a, reported: b } => { is::<Index>(a); is::<u32>(b) } quorate_protocols::multi_paxos::Why::Propose { client: a, seq: b, slot: c, ballot: d } => { is::<u32>(a); is::<u32>(b); is::<Index>(c); is::<Ballot>(d) } quorate_protocols::multi_paxos::Why::Accept { slot: a, ballot: b, value: c } => { is::<Index>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::multi_paxos::Why::AcceptInstead { slot: a, ballot: b, value: c, before: d } => { is::<Index>(a); is::<Ballot>(b); is::<Option<Value>>(c); is::<Option<Value>>(d) } quorate_protocols::multi_paxos::Why::AcceptAgain { slot: a, ballot: b, value: c } => { is::<Index>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::multi_paxos::Why::CountAccepted { from: a, slot: b, ballot: c } => { is::<NodeId>(a); is::<Index>(b); is::<Ballot>(c) } quorate_protocols::multi_paxos::Why::Choose { slot: a, ballot: b, value: c } => { is::<Index>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::multi_paxos::Why::ChooseBehindGap { slot: a, ballot: b, value: c, gap: d } => { is::<Index>(a); is::<Ballot>(b); is::<Option<Value>>(c); is::<Index>(d) } quorate_protocols::multi_paxos::Why::KnewAccepted { from: a, slot: b, ballot: c } => { is::<NodeId>(a); is::<Index>(b); is::<Ballot>(c) } quorate_protocols::multi_paxos::Why::SendHeartbeats { ballot: a, chosen: b } => { is::<Ballot>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Why::SendAgain { slot: a, ballot: b } => { is::<Index>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::MakeRoom { slot: a, ballot: b } => { is::<Index>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::Follow { leader: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::HearHeartbeat { leader: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::HearChosen { leader: a, first: b, ballot: c } => { is::<NodeId>(a); is::<Index>(b); is::<Ballot>(c) } quorate_protocols::multi_paxos::Why::AskChosen { whom: a, first: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Why::TellChosen { to: a, first: b, last: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::multi_paxos::Why::NothingToTell { to: a, first: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Why::LearnChosen { from: a, first: b, last: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::multi_paxos::Why::KnewChosen { from: a } => { is::<NodeId>(a) } quorate_protocols::multi_paxos::Why::SkipGap { slot: a, gap: b, value: c } => { is::<Index>(a); is::<Index>(b); is::<Option<Value>>(c) } quorate_protocols::multi_paxos::Why::TakeSnapshot { index: a, slots: b } => { is::<Index>(a); is::<u32>(b) } quorate_protocols::multi_paxos::Why::SendSnapshot { to: a, index: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Why::InstallSnapshot { from: a, index: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Why::RefuseBound { from: a, ballot: b, promised: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::multi_paxos::Why::StayBound { promised: a } => { is::<Ballot>(a) } quorate_protocols::multi_paxos::Why::CountBound { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::AwaitLease { ballot: a } => { is::<Ballot>(a) } quorate_protocols::multi_paxos::Why::CountHeard { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::ReadUnderLease { client: a, seq: b, chosen: c } => { is::<u32>(a); is::<u32>(b); is::<Index>(c) } quorate_protocols::multi_paxos::Why::AnswerRetry { client: a, seq: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::multi_paxos::Why::AwaitRetry { client: a, seq: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::multi_paxos::Why::AwaitWindow { client: a, seq: b, window: c } => { is::<u32>(a); is::<u32>(b); is::<u32>(c) } quorate_protocols::multi_paxos::Why::Redirect { leader: a } => { is::<NodeId>(a) } quorate_protocols::multi_paxos::Why::NoLeader {  } => {} quorate_protocols::multi_paxos::Why::IgnoreLate { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::IgnoreStranger { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::multi_paxos::Why::RefuseFar { slot: a, last: b } => { is::<Index>(a); is::<Index>(b) } quorate_protocols::multi_paxos::Why::IgnoreTimer {  } => {} } }
fn _1471() where quorate_protocols::multi_paxos::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1472() { is::<&'static [RuleWord]>(quorate_protocols::multi_paxos::Why::WORDS) }
fn _1473() { is::<PropertyWord>(quorate_protocols::zab::properties::GLOBAL_PRIMARY_ORDER) }
fn _1474() where GlobalPrimaryOrder: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
fn _1475() { is::<GlobalPrimaryOrder>(GlobalPrimaryOrder::new()) }
fn _1476() { is::<PropertyWord>(quorate_protocols::zab::properties::INTEGRITY) }
fn _1477() where Integrity: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
fn _1478() { is::<Integrity>(Integrity::new()) }
fn _1479() { is::<PropertyWord>(quorate_protocols::zab::properties::LOCAL_PRIMARY_ORDER) }
fn _1480() where LocalPrimaryOrder: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
fn _1481() { is::<LocalPrimaryOrder>(LocalPrimaryOrder::new()) }
fn _1482() { is::<PropertyWord>(quorate_protocols::zab::properties::LEADERSHIP) }
fn _1483() { is::<PropertyWord>(quorate_protocols::zab::properties::PREFIX_CONSISTENCY) }
fn _1484() { is::<PropertyWord>(quorate_protocols::zab::properties::PRIMARY_INTEGRITY) }
fn _1485() where PrimaryIntegrity: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
const fn _1486(a: Phase, b: Phase) { is::<PrimaryIntegrity>(PrimaryIntegrity::new(a, b)) }
fn _1487() { is::<PropertyWord>(quorate_protocols::zab::properties::TOTAL_ORDER) }
fn _1488() where TotalOrder: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
fn _1489() { is::<TotalOrder>(TotalOrder::new()) }
fn _1490(a: quorate_protocols::zab::Config) { _ = quorate_protocols::zab::Config { rule: any::<Rule>(), voters: any::<NodeSet>(), set: any::<quorate_protocols::zab::Set>(), machine: any::<MachineSetup>(), flaws: any::<quorate_protocols::zab::Flaws>() } }
fn _1491() where quorate_protocols::zab::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1492(a: &Setup<'_>) { is::<quorate_protocols::zab::Config>(quorate_protocols::zab::Config::new(a)) }
fn _1493(a: &quorate_protocols::zab::Config) { is::<bool>(quorate_protocols::zab::Config::local_reads(a)) }
fn _1494(a: &quorate_protocols::zab::Config, b: NodeId) { is::<bool>(quorate_protocols::zab::Config::observes(a, b)) }
fn _1495(a: quorate_protocols::zab::Durable) { _ = quorate_protocols::zab::Durable { accepted_epoch: any::<Term>(), current_epoch: any::<Term>(), log: any::<Log>(), snapshot: any::<Option<quorate_protocols::zab::Snapshot>>() } }
fn _1496() where quorate_protocols::zab::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1497(a: &quorate_protocols::zab::Durable) { is::<Zxid>(quorate_protocols::zab::Durable::last(a)) }
fn _1498(a: &quorate_protocols::zab::Durable) { is::<Summary>(quorate_protocols::zab::Durable::summary(a)) }
fn _1499(a: &quorate_protocols::zab::Durable, b: Index) { is::<Option<Zxid>>(quorate_protocols::zab::Durable::zxid(a, b)) }
fn _1500(a: &quorate_protocols::zab::Durable, b: Term) { is::<Option<Index>>(quorate_protocols::zab::Durable::before(a, b)) }
fn _1501(a: &quorate_protocols::zab::Durable, b: Zxid) { is::<Option<Index>>(quorate_protocols::zab::Durable::index_of(a, b)) }
fn _1502(a: &quorate_protocols::zab::Durable, b: Term) { is::<Index>(quorate_protocols::zab::Durable::last_not_above(a, b)) }
fn _1503(a: &quorate_protocols::zab::Durable, b: Index, c: &Machine) { is::<Option<quorate_protocols::zab::Snapshot>>(quorate_protocols::zab::Durable::snapshot_at(a, b, c)) }
fn _1504(a: quorate_protocols::zab::Snapshot) { _ = quorate_protocols::zab::Snapshot { base: any::<Base>(), counter: any::<u32>(), machine: any::<std::sync::Arc<Machine>>() } }
fn _1505() where quorate_protocols::zab::Snapshot: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1506(a: Summary) { _ = Summary { epoch: any::<Term>(), last: any::<Zxid>() } }
fn _1507() where Summary: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _1508(a: quorate_protocols::zab::Write) { match a { quorate_protocols::zab::Write::Promise { 0: a } => { is::<Term>(a) } quorate_protocols::zab::Write::Enter { 0: a } => { is::<Term>(a) } quorate_protocols::zab::Write::Append { 0: a } => { is::<Entry>(a) } quorate_protocols::zab::Write::Extend { 0: a } => { is::<std::sync::Arc<[Entry]>>(a) } quorate_protocols::zab::Write::Truncate { 0: a } => { is::<Index>(a) } quorate_protocols::zab::Write::Restore { 0: a } => { is::<quorate_protocols::zab::Snapshot>(a) } quorate_protocols::zab::Write::Compact { 0: a } => { is::<quorate_protocols::zab::Snapshot>(a) } } }
fn _1509() where quorate_protocols::zab::Write: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1510(a: Zxid) { _ = Zxid { epoch: any::<Term>(), counter: any::<u32>() } }
fn _1511() where Zxid: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _1512() where Looking: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1513(a: Vote) { _ = Vote { epoch: any::<Term>(), zxid: any::<Zxid>(), leader: any::<NodeId>() } }
fn _1514() where Vote: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _1515(a: quorate_protocols::zab::Follower) { is::<&NodeId>(&a.leader); is::<&Term>(&a.epoch); is::<&_>(&a.stage) }
fn _1516() where quorate_protocols::zab::Follower: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1517(a: quorate_protocols::zab::Leader) { is::<&Term>(&a.epoch); is::<&_>(&a.phase) }
fn _1518() where quorate_protocols::zab::Leader: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1519(a: Body) { match a { Body::NewEpoch => {} Body::Sync { 0: a } => { is::<std::sync::Arc<quorate_protocols::zab::Sync>>(a) } Body::NewLeader => {} Body::UpToDate { commit: a } => { is::<Zxid>(a) } Body::Propose { counter: a, command: b } => { is::<u32>(a); is::<Command>(b) } Body::Commit { counter: a } => { is::<u32>(a) } Body::Inform { counter: a, command: b } => { is::<u32>(a); is::<Command>(b) } Body::Ping => {} Body::AckEpoch { summary: a, counts: b } => { is::<Summary>(a); is::<bool>(b) } Body::AckNewLeader => {} Body::Ack { counter: a } => { is::<u32>(a) } Body::Request { 0: a } => { is::<Command>(a) } Body::Pong => {} } }
fn _1520() where Body: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1521(a: FollowerInfo) { _ = FollowerInfo { accepted: any::<Term>() } }
fn _1522() where FollowerInfo: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1523(a: quorate_protocols::zab::Message) { match a { quorate_protocols::zab::Message::Notification { 0: a } => { is::<Notification>(a) } quorate_protocols::zab::Message::FollowerInfo { 0: a } => { is::<FollowerInfo>(a) } quorate_protocols::zab::Message::Packet { 0: a } => { is::<Packet>(a) } } }
fn _1524() where quorate_protocols::zab::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Notification> + From<FollowerInfo> + From<Packet> + Message {}
fn _1525() { is::<&'static [MessageWord]>(quorate_protocols::zab::Message::WORDS) }
fn _1526(a: Notification) { _ = Notification { round: any::<u32>(), vote: any::<Vote>(), stance: any::<Stance>() } }
fn _1527() where Notification: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1528(a: Packet) { _ = Packet { epoch: any::<Term>(), session: any::<u32>(), number: any::<u32>(), body: any::<Body>() } }
fn _1529() where Packet: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1530(a: Stance) { match a { Stance::Looking => {} Stance::Following => {} Stance::Leading => {} Stance::Established => {} } }
fn _1531() where Stance: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _1532(a: quorate_protocols::zab::Sync) { _ = quorate_protocols::zab::Sync { from: any::<Zxid>(), snapshot: any::<Option<quorate_protocols::zab::Snapshot>>(), keep: any::<Zxid>(), entries: any::<std::sync::Arc<[Entry]>>() } }
fn _1533() where quorate_protocols::zab::Sync: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1534(a: quorate_protocols::zab::Role) { match a { quorate_protocols::zab::Role::Looking { 0: a } => { is::<Looking>(a) } quorate_protocols::zab::Role::Follower { 0: a } => { is::<quorate_protocols::zab::Follower>(a) } quorate_protocols::zab::Role::Leader { 0: a } => { is::<Box<quorate_protocols::zab::Leader>>(a) } } }
fn _1535() where quorate_protocols::zab::Role: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1536() where Zab: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1537(a: &Zab, b: &quorate_protocols::zab::Config) { Zab::invariants(a, b) }
fn _1538() where quorate_protocols::zab::Server: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1539() { is::<usize>(quorate_protocols::zab::COMMIT) }
fn _1540() { is::<usize>(quorate_protocols::zab::DISCOVER) }
fn _1541(a: quorate_protocols::zab::Flaws) { _ = quorate_protocols::zab::Flaws { skips_sync: any::<bool>(), acks_before_durable: any::<bool>(), stale_epoch: any::<bool>(), unordered_channels: any::<bool>() } }
fn _1542() where quorate_protocols::zab::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1543() { is::<&'static [Flaw]>(quorate_protocols::zab::Flaws::FLAWS) }
fn _1544(a: &Settings) { is::<quorate_protocols::zab::Flaws>(quorate_protocols::zab::Flaws::of(a)) }
fn _1545(a: quorate_protocols::zab::Office) { match a { quorate_protocols::zab::Office::Looking => {} quorate_protocols::zab::Office::Follower => {} quorate_protocols::zab::Office::Observer => {} quorate_protocols::zab::Office::Prospective => {} quorate_protocols::zab::Office::Leader => {} } }
fn _1546() where quorate_protocols::zab::Office: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1547() { is::<&'static [RoleWord]>(quorate_protocols::zab::Office::WORDS) }
fn _1548(a: quorate_protocols::zab::Reads) { match a { quorate_protocols::zab::Reads::Ordered => {} quorate_protocols::zab::Reads::Local => {} } }
fn _1549() where quorate_protocols::zab::Reads: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _1550() { is::<SettingKind>(quorate_protocols::zab::Reads::KIND) }
fn _1551(a: quorate_protocols::zab::Reads) { is::<Text>(quorate_protocols::zab::Reads::name(a)) }
fn _1552() { is::<Spec>(quorate_protocols::zab::SPEC) }
fn _1553() { is::<usize>(quorate_protocols::zab::SYNC) }
fn _1554(a: quorate_protocols::zab::Set) { _ = quorate_protocols::zab::Set { timeout: any::<SpanRange>(), tick: any::<Span>(), notify: any::<Span>(), settle: any::<Span>(), reads: any::<quorate_protocols::zab::Reads>(), machine: any::<Offered>(), snapshot: any::<u32>() } }
fn _1555() where quorate_protocols::zab::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1556() { is::<&'static [Setting]>(quorate_protocols::zab::Set::SETTINGS) }
fn _1557(a: &Settings) { is::<quorate_protocols::zab::Set>(quorate_protocols::zab::Set::of(a)) }
fn _1558(a: quorate_protocols::zab::Timer) { match a { quorate_protocols::zab::Timer::Notify => {} quorate_protocols::zab::Timer::Settle => {} quorate_protocols::zab::Timer::Contact => {} quorate_protocols::zab::Timer::Tick => {} } }
fn _1559() where quorate_protocols::zab::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1560() { is::<&'static [TimerWord]>(quorate_protocols::zab::Timer::WORDS) }
fn _1561(a: quorate_protocols::zab::Why) { match a { quorate_protocols::zab::Why::Start { epoch: a, of: b, counter: c } => { is::<Term>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::Look { round: a, epoch: b, counter: c } => { is::<u32>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::LookOn {  } => {} quorate_protocols::zab::Why::AskOn {  } => {} quorate_protocols::zab::Why::LeaderLooks { leader: a } => { is::<NodeId>(a) } quorate_protocols::zab::Why::RepeatVote { leader: a, round: b } => { is::<NodeId>(a); is::<u32>(b) } quorate_protocols::zab::Why::EnterRound { from: a, round: b, leader: c } => { is::<NodeId>(a); is::<u32>(b); is::<NodeId>(c) } quorate_protocols::zab::Why::ChangeVoteEpoch { from: a, leader: b, epoch: c, mine: d } => { is::<NodeId>(a); is::<NodeId>(b); is::<Term>(c); is::<Term>(d) } quorate_protocols::zab::Why::ChangeVoteLonger { from: a, leader: b, epoch: c, counter: d } => { is::<NodeId>(a); is::<NodeId>(b); is::<Term>(c); is::<u32>(d) } quorate_protocols::zab::Why::ChangeVoteId { from: a, leader: b, before: c } => { is::<NodeId>(a); is::<NodeId>(b); is::<NodeId>(c) } quorate_protocols::zab::Why::CountVote { from: a, leader: b, round: c } => { is::<NodeId>(a); is::<NodeId>(b); is::<u32>(c) } quorate_protocols::zab::Why::TellRound { to: a, round: b, mine: c } => { is::<NodeId>(a); is::<u32>(b); is::<u32>(c) } quorate_protocols::zab::Why::TellVote { to: a, leader: b, round: c } => { is::<NodeId>(a); is::<NodeId>(b); is::<u32>(c) } quorate_protocols::zab::Why::AwaitOutcome { from: a } => { is::<NodeId>(a) } quorate_protocols::zab::Why::AwaitBetter { leader: a, weight: b, threshold: c } => { is::<NodeId>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::zab::Why::Elected { round: a, weight: b, threshold: c } => { is::<u32>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::zab::Why::Elect { leader: a, round: b, weight: c, threshold: d } => { is::<NodeId>(a); is::<u32>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::zab::Why::JoinLeader { leader: a, weight: b, threshold: c } => { is::<NodeId>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::zab::Why::JoinEstablished { leader: a } => { is::<NodeId>(a) } quorate_protocols::zab::Why::HearSettled { from: a, leader: b, weight: c, threshold: d } => { is::<NodeId>(a); is::<NodeId>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::zab::Why::HaveLeader { from: a, leader: b } => { is::<NodeId>(a); is::<NodeId>(b) } quorate_protocols::zab::Why::ConnectAgain { leader: a } => { is::<NodeId>(a) } quorate_protocols::zab::Why::RefuseConnection { from: a } => { is::<NodeId>(a) } quorate_protocols::zab::Why::CountInfo { from: a, accepted: b, weight: c, threshold: d } => { is::<NodeId>(a); is::<Term>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::zab::Why::ChooseEpoch { epoch: a, highest: b } => { is::<Term>(a); is::<Term>(b) } quorate_protocols::zab::Why::ChooseStale { epoch: a } => { is::<Term>(a) } quorate_protocols::zab::Why::Connect { from: a, epoch: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::zab::Why::AskAgain { from: a, epoch: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::zab::Why::Outranked { from: a, accepted: b, epoch: c } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c) } quorate_protocols::zab::Why::Promise { leader: a, epoch: b, before: c } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c) } quorate_protocols::zab::Why::HavePromised { leader: a, epoch: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::zab::Why::RefuseOldEpoch { leader: a, epoch: b, accepted: c } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c) } quorate_protocols::zab::Why::CountPromise { from: a, epoch: b, weight: c, threshold: d } => { is::<NodeId>(a); is::<Term>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::zab::Why::NotAPromise { from: a, epoch: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::zab::Why::Ahead { from: a, current: b, epoch: c, counter: d } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c); is::<u32>(d) } quorate_protocols::zab::Why::LateLearner { from: a, epoch: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::zab::Why::BeginSync { epoch: a, of: b, counter: c } => { is::<Term>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::SendDifference { to: a, of: b, counter: c, count: d } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c); is::<u32>(d) } quorate_protocols::zab::Why::SendTruncate { to: a, of: b, counter: c, keep: d } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c); is::<u32>(d) } quorate_protocols::zab::Why::SendSnapshot { to: a, of: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::SkipSync { to: a, epoch: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::zab::Why::RefuseSync { leader: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::TakeSnapshot { leader: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::Truncate { leader: a, epoch: b, counter: c, gone: d } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c); is::<u32>(d) } quorate_protocols::zab::Why::CannotTruncate { leader: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::LoseDelivered { leader: a, index: b, commit: c } => { is::<NodeId>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::zab::Why::TakeHistory { leader: a, count: b, epoch: c, counter: d } => { is::<NodeId>(a); is::<u32>(b); is::<Term>(c); is::<u32>(d) } quorate_protocols::zab::Why::EnterEpoch { leader: a, epoch: b, of: c, counter: d } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c); is::<u32>(d) } quorate_protocols::zab::Why::EnterEarly { leader: a, epoch: b, of: c, counter: d } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c); is::<u32>(d) } quorate_protocols::zab::Why::EnterUnsynced { leader: a, epoch: b, of: c, counter: d } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c); is::<u32>(d) } quorate_protocols::zab::Why::CountHistory { from: a, epoch: b, weight: c, threshold: d } => { is::<NodeId>(a); is::<Term>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::zab::Why::Establish { epoch: a, weight: b, threshold: c } => { is::<Term>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::zab::Why::Activate { to: a, epoch: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::zab::Why::ServeEpoch { leader: a, epoch: b, of: c, counter: d } => { is::<NodeId>(a); is::<Term>(b); is::<Term>(c); is::<u32>(d) } quorate_protocols::zab::Why::Propose { client: a, seq: b, epoch: c, counter: d } => { is::<u32>(a); is::<u32>(b); is::<Term>(c); is::<u32>(d) } quorate_protocols::zab::Why::ProposeFor { from: a, client: b, seq: c, counter: d } => { is::<NodeId>(a); is::<u32>(b); is::<u32>(c); is::<u32>(d) } quorate_protocols::zab::Why::Accept { leader: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::TakeInformed { leader: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::AcceptHole { leader: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::HaveAlready { leader: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::RefuseHole { leader: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::CountAck { from: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::Commit { epoch: a, counter: b, threshold: c } => { is::<Term>(a); is::<u32>(b); is::<Weight>(c) } quorate_protocols::zab::Why::CommitSome { epoch: a, counter: b, threshold: c } => { is::<Term>(a); is::<u32>(b); is::<Weight>(c) } quorate_protocols::zab::Why::LearnCommit { leader: a, epoch: b, counter: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::SendPings { epoch: a } => { is::<Term>(a) } quorate_protocols::zab::Why::HearPing { leader: a } => { is::<NodeId>(a) } quorate_protocols::zab::Why::HearPong { from: a } => { is::<NodeId>(a) } quorate_protocols::zab::Why::KeepLeading { epoch: a, weight: b, threshold: c } => { is::<Term>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::zab::Why::GiveUp { epoch: a, weight: b, threshold: c } => { is::<Term>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::zab::Why::GiveUpEarly {  } => {} quorate_protocols::zab::Why::LoseLeader { leader: a, epoch: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::zab::Why::Compact { epoch: a, counter: b, long: c } => { is::<Term>(a); is::<u32>(b); is::<u32>(c) } quorate_protocols::zab::Why::NotServing { client: a, seq: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::zab::Why::Forward { leader: a, client: b, seq: c } => { is::<NodeId>(a); is::<u32>(b); is::<u32>(c) } quorate_protocols::zab::Why::ReadLocally { client: a, seq: b, epoch: c, counter: d } => { is::<u32>(a); is::<u32>(b); is::<Term>(c); is::<u32>(d) } quorate_protocols::zab::Why::AnswerRetry { client: a, seq: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::zab::Why::AwaitRetry { client: a, seq: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::zab::Why::NotEstablished { client: a, seq: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::zab::Why::HoldEarly { from: a, number: b, waiting: c } => { is::<NodeId>(a); is::<u32>(b); is::<u32>(c) } quorate_protocols::zab::Why::DropDouble { from: a, number: b } => { is::<NodeId>(a); is::<u32>(b) } quorate_protocols::zab::Why::LoseConnection { from: a } => { is::<NodeId>(a) } quorate_protocols::zab::Why::IgnoreConnection { from: a, epoch: b, session: c } => { is::<NodeId>(a); is::<Term>(b); is::<u32>(c) } quorate_protocols::zab::Why::IgnoreStage { from: a, epoch: b } => { is::<NodeId>(a); is::<Term>(b) } quorate_protocols::zab::Why::IgnoreStray { from: a } => { is::<NodeId>(a) } quorate_protocols::zab::Why::IgnoreTimer {  } => {} quorate_protocols::zab::Why::LoseVote {  } => {} quorate_protocols::zab::Why::GainVote {  } => {} quorate_protocols::zab::Why::VoteInVain { leader: a } => { is::<NodeId>(a) } } }
fn _1562() where quorate_protocols::zab::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1563() { is::<&'static [RuleWord]>(quorate_protocols::zab::Why::WORDS) }
fn _1564(a: quorate_protocols::paxos::Accept) { _ = quorate_protocols::paxos::Accept { ballot: any::<Ballot>(), command: any::<Command>() } }
fn _1565() where quorate_protocols::paxos::Accept: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1566(a: quorate_protocols::paxos::Accepted) { _ = quorate_protocols::paxos::Accepted { ballot: any::<Ballot>(), command: any::<Command>() } }
fn _1567() where quorate_protocols::paxos::Accepted: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1568(a: quorate_protocols::paxos::Learn) { _ = quorate_protocols::paxos::Learn {  } }
fn _1569() where quorate_protocols::paxos::Learn: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1570(a: quorate_protocols::paxos::Message) { match a { quorate_protocols::paxos::Message::Prepare { 0: a } => { is::<quorate_protocols::paxos::Prepare>(a) } quorate_protocols::paxos::Message::Promise { 0: a } => { is::<quorate_protocols::paxos::Promise>(a) } quorate_protocols::paxos::Message::Accept { 0: a } => { is::<quorate_protocols::paxos::Accept>(a) } quorate_protocols::paxos::Message::Accepted { 0: a } => { is::<quorate_protocols::paxos::Accepted>(a) } quorate_protocols::paxos::Message::Nack { 0: a } => { is::<quorate_protocols::paxos::Nack>(a) } quorate_protocols::paxos::Message::Learn { 0: a } => { is::<quorate_protocols::paxos::Learn>(a) } } }
fn _1571() where quorate_protocols::paxos::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<quorate_protocols::paxos::Prepare> + From<quorate_protocols::paxos::Promise> + From<quorate_protocols::paxos::Accept> + From<quorate_protocols::paxos::Accepted> + From<quorate_protocols::paxos::Nack> + From<quorate_protocols::paxos::Learn> + Message {}
fn _1572() { is::<&'static [MessageWord]>(quorate_protocols::paxos::Message::WORDS) }
fn _1573(a: quorate_protocols::paxos::Nack) { _ = quorate_protocols::paxos::Nack { ballot: any::<Ballot>(), promised: any::<Ballot>() } }
fn _1574() where quorate_protocols::paxos::Nack: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1575(a: quorate_protocols::paxos::Prepare) { _ = quorate_protocols::paxos::Prepare { ballot: any::<Ballot>() } }
fn _1576() where quorate_protocols::paxos::Prepare: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1577(a: quorate_protocols::paxos::Promise) { _ = quorate_protocols::paxos::Promise { ballot: any::<Ballot>(), accepted: any::<Option<(Ballot, Command)>>() } }
fn _1578() where quorate_protocols::paxos::Promise: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1579() { is::<usize>(quorate_protocols::paxos::ACCEPT) }
fn _1580(a: quorate_protocols::paxos::Flaws) { _ = quorate_protocols::paxos::Flaws { ignores_accepted: any::<bool>(), forgets_promise: any::<bool>(), accepts_below_promise: any::<bool>(), counts_across_ballots: any::<bool>(), reuses_ballot: any::<bool>(), answers_latecomers: any::<bool>() } }
fn _1581() where quorate_protocols::paxos::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1582() { is::<&'static [Flaw]>(quorate_protocols::paxos::Flaws::FLAWS) }
fn _1583(a: &Settings) { is::<quorate_protocols::paxos::Flaws>(quorate_protocols::paxos::Flaws::of(a)) }
fn _1584() { is::<usize>(quorate_protocols::paxos::PREPARE) }
fn _1585(a: quorate_protocols::paxos::Role) { match a { quorate_protocols::paxos::Role::Idle => {} quorate_protocols::paxos::Role::Waiting => {} quorate_protocols::paxos::Role::Preparing => {} quorate_protocols::paxos::Role::Proposing => {} quorate_protocols::paxos::Role::Decided => {} } }
fn _1586() where quorate_protocols::paxos::Role: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1587() { is::<&'static [RoleWord]>(quorate_protocols::paxos::Role::WORDS) }
fn _1588() { is::<Spec>(quorate_protocols::paxos::SPEC) }
fn _1589(a: quorate_protocols::paxos::Set) { _ = quorate_protocols::paxos::Set { retry: any::<SpanRange>(), learn: any::<SpanRange>(), backoff: any::<bool>(), nack: any::<bool>(), catch_up: any::<bool>(), proposers: any::<u32>(), learners: any::<u32>() } }
fn _1590() where quorate_protocols::paxos::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1591() { is::<&'static [Setting]>(quorate_protocols::paxos::Set::SETTINGS) }
fn _1592(a: &Settings) { is::<quorate_protocols::paxos::Set>(quorate_protocols::paxos::Set::of(a)) }
fn _1593(a: quorate_protocols::paxos::Timer) { match a { quorate_protocols::paxos::Timer::Retry => {} quorate_protocols::paxos::Timer::Learn => {} } }
fn _1594() where quorate_protocols::paxos::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1595() { is::<&'static [TimerWord]>(quorate_protocols::paxos::Timer::WORDS) }
fn _1596(a: quorate_protocols::paxos::Why) { match a { quorate_protocols::paxos::Why::WantToPropose { value: a } => { is::<Value>(a) } quorate_protocols::paxos::Why::ReadByProposing {  } => {} quorate_protocols::paxos::Why::WaitForOutcome { value: a } => { is::<Option<Value>>(a) } quorate_protocols::paxos::Why::ProposeToLearn {  } => {} quorate_protocols::paxos::Why::Redirect { to: a } => { is::<Option<NodeId>>(a) } quorate_protocols::paxos::Why::AnswerDecided { value: a } => { is::<Option<Value>>(a) } quorate_protocols::paxos::Why::StartBallot { ballot: a } => { is::<Ballot>(a) } quorate_protocols::paxos::Why::CountPromise { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::paxos::Why::CountReport { from: a, ballot: b, earlier: c, value: d } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::paxos::Why::ProposeOwn { ballot: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::paxos::Why::ProposeBlindly { ballot: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::paxos::Why::AdoptEarlier { ballot: a, earlier: b, value: c } => { is::<Ballot>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::paxos::Why::NothingToPropose { ballot: a } => { is::<Ballot>(a) } quorate_protocols::paxos::Why::AskForLatecomers { ballot: a, late: b } => { is::<Ballot>(a); is::<u32>(b) } quorate_protocols::paxos::Why::AnswerLatecomers { ballot: a, late: b } => { is::<Ballot>(a); is::<u32>(b) } quorate_protocols::paxos::Why::ForgetBallots {  } => {} quorate_protocols::paxos::Why::CountOwn { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::paxos::Why::Chosen { ballot: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::paxos::Why::CountNack { from: a, ballot: b, promised: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::paxos::Why::BackOff { ballot: a, promised: b, lost: c } => { is::<Ballot>(a); is::<Ballot>(b); is::<u32>(c) } quorate_protocols::paxos::Why::TryAgain { heard: a } => { is::<Ballot>(a) } quorate_protocols::paxos::Why::NoQuorumPromised { ballot: a } => { is::<Ballot>(a) } quorate_protocols::paxos::Why::NoQuorumAccepted { ballot: a } => { is::<Ballot>(a) } quorate_protocols::paxos::Why::Stop { value: a } => { is::<Option<Value>>(a) } quorate_protocols::paxos::Why::Promise { ballot: a } => { is::<Ballot>(a) } quorate_protocols::paxos::Why::PromiseReporting { ballot: a, earlier: b, value: c } => { is::<Ballot>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::paxos::Why::PromiseAgain { ballot: a } => { is::<Ballot>(a) } quorate_protocols::paxos::Why::RefusePrepare { ballot: a, promised: b } => { is::<Ballot>(a); is::<Ballot>(b) } quorate_protocols::paxos::Why::Accept { ballot: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::paxos::Why::AcceptAgain { ballot: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::paxos::Why::RefuseAccept { ballot: a, promised: b, value: c } => { is::<Ballot>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::paxos::Why::AcceptBelowPromise { ballot: a, promised: b, value: c } => { is::<Ballot>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::paxos::Why::Start {  } => {} quorate_protocols::paxos::Why::Restart { promised: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::paxos::Why::ForgetPromise {  } => {} quorate_protocols::paxos::Why::CountAccepted { from: a, ballot: b, value: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::paxos::Why::LearnChosen { ballot: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::paxos::Why::CountAcross { from: a, ballot: b, other: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::paxos::Why::KnownAlready { from: a, value: b } => { is::<NodeId>(a); is::<Option<Value>>(b) } quorate_protocols::paxos::Why::AskAcceptors {  } => {} quorate_protocols::paxos::Why::TellLearner { to: a, ballot: b, value: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::paxos::Why::NothingAccepted { to: a } => { is::<NodeId>(a) } quorate_protocols::paxos::Why::IgnoredPromise { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::paxos::Why::IgnoredAccepted { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::paxos::Why::IgnoredNack { from: a, ballot: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::paxos::Why::IgnoredRetry {  } => {} quorate_protocols::paxos::Why::IgnoredLearn {  } => {} quorate_protocols::paxos::Why::IgnoredRequest {  } => {} } }
fn _1597() where quorate_protocols::paxos::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1598() { is::<&'static [RuleWord]>(quorate_protocols::paxos::Why::WORDS) }
fn _1599(a: quorate_protocols::paxos::Durable) { _ = quorate_protocols::paxos::Durable { promised: any::<Ballot>(), accepted: any::<Option<(Ballot, Command)>>(), round: any::<u32>() } }
fn _1600() where quorate_protocols::paxos::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1601(a: quorate_protocols::paxos::Write) { match a { quorate_protocols::paxos::Write::Promised { 0: a } => { is::<Ballot>(a) } quorate_protocols::paxos::Write::Accepted { 0: a, 1: b } => { is::<Ballot>(a); is::<Command>(b) } quorate_protocols::paxos::Write::Round { 0: a } => { is::<u32>(a) } } }
fn _1602() where quorate_protocols::paxos::Write: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1603() where quorate_protocols::paxos::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1604() where Paxos: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1605() where ChangeChain: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
fn _1606(a: Phase, b: Phase) { is::<ChangeChain>(ChangeChain::new(a, b)) }
fn _1607(a: quorate_protocols::caspaxos::Accept) { _ = quorate_protocols::caspaxos::Accept { key: any::<Key>(), state: any::<quorate_protocols::caspaxos::State>(), next: any::<Ballot>() } }
fn _1608() where quorate_protocols::caspaxos::Accept: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1609(a: quorate_protocols::caspaxos::Accepted) { _ = quorate_protocols::caspaxos::Accepted { key: any::<Key>(), ballot: any::<Ballot>(), next: any::<Ballot>() } }
fn _1610() where quorate_protocols::caspaxos::Accepted: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1611(a: quorate_protocols::caspaxos::Message) { match a { quorate_protocols::caspaxos::Message::Prepare { 0: a } => { is::<quorate_protocols::caspaxos::Prepare>(a) } quorate_protocols::caspaxos::Message::Promise { 0: a } => { is::<quorate_protocols::caspaxos::Promise>(a) } quorate_protocols::caspaxos::Message::Accept { 0: a } => { is::<quorate_protocols::caspaxos::Accept>(a) } quorate_protocols::caspaxos::Message::Accepted { 0: a } => { is::<quorate_protocols::caspaxos::Accepted>(a) } quorate_protocols::caspaxos::Message::Nack { 0: a } => { is::<quorate_protocols::caspaxos::Nack>(a) } } }
fn _1612() where quorate_protocols::caspaxos::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<quorate_protocols::caspaxos::Prepare> + From<quorate_protocols::caspaxos::Promise> + From<quorate_protocols::caspaxos::Accept> + From<quorate_protocols::caspaxos::Accepted> + From<quorate_protocols::caspaxos::Nack> + Message {}
fn _1613() { is::<&'static [MessageWord]>(quorate_protocols::caspaxos::Message::WORDS) }
fn _1614(a: quorate_protocols::caspaxos::Nack) { _ = quorate_protocols::caspaxos::Nack { key: any::<Key>(), ballot: any::<Ballot>(), promised: any::<Ballot>() } }
fn _1615() where quorate_protocols::caspaxos::Nack: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1616(a: quorate_protocols::caspaxos::Prepare) { _ = quorate_protocols::caspaxos::Prepare { key: any::<Key>(), ballot: any::<Ballot>() } }
fn _1617() where quorate_protocols::caspaxos::Prepare: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1618(a: quorate_protocols::caspaxos::Promise) { _ = quorate_protocols::caspaxos::Promise { key: any::<Key>(), ballot: any::<Ballot>(), accepted: any::<quorate_protocols::caspaxos::State>() } }
fn _1619() where quorate_protocols::caspaxos::Promise: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1620(a: quorate_protocols::caspaxos::State) { _ = quorate_protocols::caspaxos::State { ballot: any::<Ballot>(), from: any::<Ballot>(), by: any::<RequestId>(), before: any::<RequestId>(), value: any::<Option<Value>>() } }
fn _1621() where quorate_protocols::caspaxos::State: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _1622() { is::<usize>(quorate_protocols::caspaxos::ACCEPT) }
fn _1623(a: quorate_protocols::caspaxos::Flaws) { _ = quorate_protocols::caspaxos::Flaws { takes_first: any::<bool>() } }
fn _1624() where quorate_protocols::caspaxos::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1625() { is::<&'static [Flaw]>(quorate_protocols::caspaxos::Flaws::FLAWS) }
fn _1626(a: &Settings) { is::<quorate_protocols::caspaxos::Flaws>(quorate_protocols::caspaxos::Flaws::of(a)) }
fn _1627() { is::<usize>(quorate_protocols::caspaxos::PREPARE) }
fn _1628(a: quorate_protocols::caspaxos::Role) { match a { quorate_protocols::caspaxos::Role::Idle => {} quorate_protocols::caspaxos::Role::Waiting => {} quorate_protocols::caspaxos::Role::Preparing => {} quorate_protocols::caspaxos::Role::Proposing => {} } }
fn _1629() where quorate_protocols::caspaxos::Role: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1630() { is::<&'static [RoleWord]>(quorate_protocols::caspaxos::Role::WORDS) }
fn _1631() { is::<Spec>(quorate_protocols::caspaxos::SPEC) }
fn _1632(a: quorate_protocols::caspaxos::Set) { _ = quorate_protocols::caspaxos::Set { retry: any::<SpanRange>(), piggyback: any::<bool>(), nack: any::<bool>() } }
fn _1633() where quorate_protocols::caspaxos::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1634() { is::<&'static [Setting]>(quorate_protocols::caspaxos::Set::SETTINGS) }
fn _1635(a: &Settings) { is::<quorate_protocols::caspaxos::Set>(quorate_protocols::caspaxos::Set::of(a)) }
fn _1636(a: quorate_protocols::caspaxos::Timer) { match a { quorate_protocols::caspaxos::Timer::Retry => {} } }
fn _1637() where quorate_protocols::caspaxos::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1638() { is::<&'static [TimerWord]>(quorate_protocols::caspaxos::Timer::WORDS) }
fn _1639(a: quorate_protocols::caspaxos::Why) { match a { quorate_protocols::caspaxos::Why::Start {  } => {} quorate_protocols::caspaxos::Why::Restart { registers: a, round: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::caspaxos::Why::WaitsAlready { key: a } => { is::<Key>(a) } quorate_protocols::caspaxos::Why::Queue { key: a, ahead: b } => { is::<Key>(a); is::<u32>(b) } quorate_protocols::caspaxos::Why::SkipPrepare { key: a, ballot: b } => { is::<Key>(a); is::<Ballot>(b) } quorate_protocols::caspaxos::Why::StartBallot { key: a, ballot: b } => { is::<Key>(a); is::<Ballot>(b) } quorate_protocols::caspaxos::Why::CountPromise { from: a, ballot: b, earlier: c, value: d } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::caspaxos::Why::Change { ballot: a, old: b, earlier: c, value: d } => { is::<Ballot>(a); is::<Option<Value>>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::caspaxos::Why::ChangeFirst { key: a, ballot: b, earlier: c, value: d } => { is::<Key>(a); is::<Ballot>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::caspaxos::Why::Identity { key: a, ballot: b, earlier: c, value: d } => { is::<Key>(a); is::<Ballot>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::caspaxos::Why::ChangeDiffers { key: a, ballot: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::caspaxos::Why::TookEffect { key: a, sent: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::caspaxos::Why::CannotTell { key: a, earlier: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::caspaxos::Why::CountAccepted { key: a, from: b, ballot: c } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c) } quorate_protocols::caspaxos::Why::Chosen { key: a, ballot: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::caspaxos::Why::ReadAlong { key: a, ballot: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::caspaxos::Why::CountNack { key: a, from: b, ballot: c, promised: d } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c); is::<Ballot>(d) } quorate_protocols::caspaxos::Why::BackOff { key: a, ballot: b, promised: c, lost: d } => { is::<Key>(a); is::<Ballot>(b); is::<Ballot>(c); is::<u32>(d) } quorate_protocols::caspaxos::Why::TryAgain { key: a, heard: b } => { is::<Key>(a); is::<Ballot>(b) } quorate_protocols::caspaxos::Why::StillWaits { key: a } => { is::<Key>(a) } quorate_protocols::caspaxos::Why::AskAgain { key: a, ballot: b, silent: c } => { is::<Key>(a); is::<Ballot>(b); is::<u32>(c) } quorate_protocols::caspaxos::Why::NoQuorumPromised { key: a, ballot: b } => { is::<Key>(a); is::<Ballot>(b) } quorate_protocols::caspaxos::Why::NoQuorumAccepted { key: a, ballot: b } => { is::<Key>(a); is::<Ballot>(b) } quorate_protocols::caspaxos::Why::Promise { key: a, ballot: b, earlier: c, value: d } => { is::<Key>(a); is::<Ballot>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::caspaxos::Why::PromiseAgain { key: a, ballot: b } => { is::<Key>(a); is::<Ballot>(b) } quorate_protocols::caspaxos::Why::RefusePrepare { key: a, ballot: b, promised: c } => { is::<Key>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::caspaxos::Why::LatePrepare { key: a, ballot: b } => { is::<Key>(a); is::<Ballot>(b) } quorate_protocols::caspaxos::Why::Accept { key: a, ballot: b, value: c, next: d } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c); is::<Ballot>(d) } quorate_protocols::caspaxos::Why::AcceptAgain { key: a, ballot: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::caspaxos::Why::RefuseAccept { key: a, ballot: b, promised: c, value: d } => { is::<Key>(a); is::<Ballot>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::caspaxos::Why::IgnoredPromise { key: a, from: b, ballot: c } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c) } quorate_protocols::caspaxos::Why::LateAccepted { key: a, from: b, ballot: c } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c) } quorate_protocols::caspaxos::Why::IgnoredNack { key: a, from: b, ballot: c } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c) } quorate_protocols::caspaxos::Why::IgnoredRetry {  } => {} quorate_protocols::caspaxos::Why::IgnoredRequest {  } => {} } }
fn _1640() where quorate_protocols::caspaxos::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1641() { is::<&'static [RuleWord]>(quorate_protocols::caspaxos::Why::WORDS) }
fn _1642(a: quorate_protocols::caspaxos::Durable) { _ = quorate_protocols::caspaxos::Durable { round: any::<u32>(), registers: any::<std::collections::BTreeMap<Key, Register>>(), last: any::<Key>() } }
fn _1643() where quorate_protocols::caspaxos::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1644(a: Register) { _ = Register { promised: any::<Ballot>(), accepted: any::<quorate_protocols::caspaxos::State>() } }
fn _1645() where Register: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1646(a: quorate_protocols::caspaxos::Write) { match a { quorate_protocols::caspaxos::Write::Promised { 0: a, 1: b } => { is::<Key>(a); is::<Ballot>(b) } quorate_protocols::caspaxos::Write::Accepted { 0: a, 1: b, 2: c } => { is::<Key>(a); is::<quorate_protocols::caspaxos::State>(b); is::<Ballot>(c) } quorate_protocols::caspaxos::Write::Round { 0: a } => { is::<u32>(a) } } }
fn _1647() where quorate_protocols::caspaxos::Write: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1648() where quorate_protocols::caspaxos::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1649() where CasPaxos: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1650(a: quorate_protocols::abd::Answer) { _ = quorate_protocols::abd::Answer { request: any::<RequestId>(), key: any::<Key>(), held: any::<Tagged>() } }
fn _1651() where quorate_protocols::abd::Answer: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1652(a: quorate_protocols::abd::Message) { match a { quorate_protocols::abd::Message::Query { 0: a } => { is::<Query>(a) } quorate_protocols::abd::Message::Answer { 0: a } => { is::<quorate_protocols::abd::Answer>(a) } quorate_protocols::abd::Message::Store { 0: a } => { is::<Store>(a) } quorate_protocols::abd::Message::Stored { 0: a } => { is::<quorate_protocols::abd::Stored>(a) } } }
fn _1653() where quorate_protocols::abd::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Query> + From<quorate_protocols::abd::Answer> + From<Store> + From<quorate_protocols::abd::Stored> + Message {}
fn _1654() { is::<&'static [MessageWord]>(quorate_protocols::abd::Message::WORDS) }
fn _1655(a: Query) { _ = Query { request: any::<RequestId>(), key: any::<Key>() } }
fn _1656() where Query: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1657(a: Store) { _ = Store { request: any::<RequestId>(), key: any::<Key>(), held: any::<Tagged>() } }
fn _1658() where Store: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1659(a: quorate_protocols::abd::Stored) { _ = quorate_protocols::abd::Stored { request: any::<RequestId>(), key: any::<Key>(), tag: any::<Ballot>() } }
fn _1660() where quorate_protocols::abd::Stored: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1661(a: Tagged) { _ = Tagged { tag: any::<Ballot>(), by: any::<RequestId>(), value: any::<Option<Value>>() } }
fn _1662() where Tagged: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + PartialOrd + Ord + std::hash::Hash {}
fn _1663(a: quorate_protocols::abd::Flaws) { _ = quorate_protocols::abd::Flaws { no_write_back: any::<bool>(), trusts_own_tag: any::<bool>() } }
fn _1664() where quorate_protocols::abd::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1665() { is::<&'static [Flaw]>(quorate_protocols::abd::Flaws::FLAWS) }
fn _1666(a: &Settings) { is::<quorate_protocols::abd::Flaws>(quorate_protocols::abd::Flaws::of(a)) }
fn _1667() { is::<usize>(quorate_protocols::abd::READ) }
fn _1668(a: quorate_protocols::abd::Role) { match a { quorate_protocols::abd::Role::Idle => {} quorate_protocols::abd::Role::Asking => {} quorate_protocols::abd::Role::Storing => {} } }
fn _1669() where quorate_protocols::abd::Role: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1670() { is::<&'static [RoleWord]>(quorate_protocols::abd::Role::WORDS) }
fn _1671() { is::<Spec>(quorate_protocols::abd::SPEC) }
fn _1672(a: quorate_protocols::abd::Set) { _ = quorate_protocols::abd::Set { resend: any::<SpanRange>(), single_writer: any::<bool>(), fast_reads: any::<bool>() } }
fn _1673() where quorate_protocols::abd::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1674() { is::<&'static [Setting]>(quorate_protocols::abd::Set::SETTINGS) }
fn _1675(a: &Settings) { is::<quorate_protocols::abd::Set>(quorate_protocols::abd::Set::of(a)) }
fn _1676(a: quorate_protocols::abd::Timer) { match a { quorate_protocols::abd::Timer::Resend => {} } }
fn _1677() where quorate_protocols::abd::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1678() { is::<&'static [TimerWord]>(quorate_protocols::abd::Timer::WORDS) }
fn _1679() { is::<usize>(quorate_protocols::abd::WRITE) }
fn _1680(a: quorate_protocols::abd::Why) { match a { quorate_protocols::abd::Why::Start {  } => {} quorate_protocols::abd::Why::Restart { registers: a } => { is::<u32>(a) } quorate_protocols::abd::Why::UnderWay { key: a } => { is::<Key>(a) } quorate_protocols::abd::Why::AskBeforeWriting { key: a, value: b } => { is::<Key>(a); is::<Value>(b) } quorate_protocols::abd::Why::AskToRead { key: a } => { is::<Key>(a) } quorate_protocols::abd::Why::WriteAlone { key: a, tag: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Value>(c) } quorate_protocols::abd::Why::WriteUnasked { key: a, tag: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Value>(c) } quorate_protocols::abd::Why::NotTheWriter { key: a, writer: b } => { is::<Key>(a); is::<Option<NodeId>>(b) } quorate_protocols::abd::Why::CountAnswer { key: a, from: b, tag: c, value: d } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::abd::Why::WriteNewer { key: a, newest: b, tag: c, value: d } => { is::<Key>(a); is::<Ballot>(b); is::<Ballot>(c); is::<Value>(d) } quorate_protocols::abd::Why::WriteBack { key: a, tag: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::abd::Why::ReadAgreed { key: a, tag: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::abd::Why::ReadBlindly { key: a, tag: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::abd::Why::TellWhatIsHeld { key: a, to: b, tag: c, value: d } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::abd::Why::Store { key: a, tag: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::abd::Why::StoredAlready { key: a, tag: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::abd::Why::HasNewer { key: a, tag: b, own: c, value: d } => { is::<Key>(a); is::<Ballot>(b); is::<Ballot>(c); is::<Option<Value>>(d) } quorate_protocols::abd::Why::CountStored { key: a, from: b, tag: c } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c) } quorate_protocols::abd::Why::Written { key: a, tag: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Value>(c) } quorate_protocols::abd::Why::Read { key: a, tag: b, value: c } => { is::<Key>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::abd::Why::AskAgain { operations: a } => { is::<u32>(a) } quorate_protocols::abd::Why::LateAnswer { key: a, from: b, tag: c } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c) } quorate_protocols::abd::Why::LateStored { key: a, from: b, tag: c } => { is::<Key>(a); is::<NodeId>(b); is::<Ballot>(c) } quorate_protocols::abd::Why::IgnoredResend {  } => {} quorate_protocols::abd::Why::IgnoredRequest {  } => {} } }
fn _1681() where quorate_protocols::abd::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1682() { is::<&'static [RuleWord]>(quorate_protocols::abd::Why::WORDS) }
fn _1683(a: quorate_protocols::abd::Durable) { _ = quorate_protocols::abd::Durable { registers: any::<std::collections::BTreeMap<Key, Tagged>>(), last: any::<Key>(), number: any::<u32>() } }
fn _1684() where quorate_protocols::abd::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1685(a: quorate_protocols::abd::Write) { match a { quorate_protocols::abd::Write::Held { 0: a, 1: b } => { is::<Key>(a); is::<Tagged>(b) } quorate_protocols::abd::Write::Number { 0: a } => { is::<u32>(a) } } }
fn _1686() where quorate_protocols::abd::Write: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1687() where quorate_protocols::abd::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1688() where Abd: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1689() { is::<PropertyWord>(quorate_protocols::versions::properties::AGREE_AGAIN) }
fn _1690() where AgreeAgain: Send + Sync + Clone + std::fmt::Debug + Sometimes {}
const fn _1691(a: Ring) { is::<AgreeAgain>(AgreeAgain::new(a)) }
fn _1692() where Converges: Send + Sync + Clone + std::fmt::Debug + Eventually {}
fn _1693(a: Ring) { is::<Converges>(Converges::new(a)) }
fn _1694() { is::<PropertyWord>(quorate_protocols::versions::properties::ACKNOWLEDGED_KEPT) }
fn _1695() where Kept: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _1696() { is::<Kept>(Kept::new()) }
fn _1697() { is::<Point>(quorate_protocols::versions::properties::STANDS_IN) }
fn _1698() { is::<Point>(quorate_protocols::versions::properties::WRITE_OVERRULED) }
fn _1699() { is::<Point>(quorate_protocols::versions::properties::WRITES_CONFLICT) }
fn _1700() { is::<PropertyWord>(quorate_protocols::versions::properties::VECTORS_GROW) }
fn _1701() where VectorsGrow: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _1702() { is::<VectorsGrow>(VectorsGrow::new()) }
fn _1703(a: Digest) { _ = Digest { sums: any::<Vec<(Key, u32)>>(), answer: any::<bool>() } }
fn _1704() where Digest: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1705(a: Get) { _ = Get { key: any::<Key>(), request: any::<RequestId>(), owner: any::<NodeId>() } }
fn _1706() where Get: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1707(a: Got) { _ = Got { key: any::<Key>(), request: any::<RequestId>(), owner: any::<NodeId>(), versions: any::<Vec<Version>>() } }
fn _1708() where Got: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1709(a: Inquire) { _ = Inquire { key: any::<Key>(), request: any::<RequestId>() } }
fn _1710() where Inquire: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1711(a: quorate_protocols::versions::Message) { match a { quorate_protocols::versions::Message::Get { 0: a } => { is::<Get>(a) } quorate_protocols::versions::Message::Got { 0: a } => { is::<Got>(a) } quorate_protocols::versions::Message::Put { 0: a } => { is::<quorate_protocols::versions::Put>(a) } quorate_protocols::versions::Message::Stored { 0: a } => { is::<quorate_protocols::versions::Stored>(a) } quorate_protocols::versions::Message::Digest { 0: a } => { is::<Digest>(a) } quorate_protocols::versions::Message::Inquire { 0: a } => { is::<Inquire>(a) } quorate_protocols::versions::Message::Named { 0: a } => { is::<Named>(a) } } }
fn _1712() where quorate_protocols::versions::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Get> + From<Got> + From<quorate_protocols::versions::Put> + From<quorate_protocols::versions::Stored> + From<Digest> + From<Inquire> + From<Named> + Message {}
fn _1713() { is::<&'static [MessageWord]>(quorate_protocols::versions::Message::WORDS) }
fn _1714(a: Named) { _ = Named { key: any::<Key>(), request: any::<RequestId>(), events: any::<Vec<Ballot>>() } }
fn _1715() where Named: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1716(a: Purpose) { match a { Purpose::Write => {} Purpose::HandOff => {} Purpose::Repair => {} Purpose::Sync => {} } }
fn _1717() where Purpose: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1718(a: quorate_protocols::versions::Put) { _ = quorate_protocols::versions::Put { version: any::<Version>(), owner: any::<NodeId>(), purpose: any::<Purpose>() } }
fn _1719() where quorate_protocols::versions::Put: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1720(a: quorate_protocols::versions::Stored) { _ = quorate_protocols::versions::Stored { key: any::<Key>(), event: any::<Ballot>(), owner: any::<NodeId>(), purpose: any::<Purpose>() } }
fn _1721() where quorate_protocols::versions::Stored: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1722(a: Conflicts) { match a { Conflicts::Siblings => {} Conflicts::LastWriterWins => {} } }
fn _1723() where Conflicts: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _1724() { is::<SettingKind>(Conflicts::KIND) }
fn _1725(a: Conflicts) { is::<Text>(Conflicts::name(a)) }
fn _1726(a: quorate_protocols::versions::Flaws) { _ = quorate_protocols::versions::Flaws { forgets_count: any::<bool>(), repair_replaces: any::<bool>() } }
fn _1727() where quorate_protocols::versions::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1728() { is::<&'static [Flaw]>(quorate_protocols::versions::Flaws::FLAWS) }
fn _1729(a: &Settings) { is::<quorate_protocols::versions::Flaws>(quorate_protocols::versions::Flaws::of(a)) }
fn _1730() { is::<usize>(quorate_protocols::versions::READ) }
fn _1731(a: quorate_protocols::versions::Role) { match a { quorate_protocols::versions::Role::Keeper => {} quorate_protocols::versions::Role::Coordinating => {} quorate_protocols::versions::Role::Split => {} quorate_protocols::versions::Role::StandIn => {} } }
fn _1732() where quorate_protocols::versions::Role: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1733() { is::<&'static [RoleWord]>(quorate_protocols::versions::Role::WORDS) }
fn _1734() { is::<Spec>(quorate_protocols::versions::SPEC) }
fn _1735(a: quorate_protocols::versions::Set) { _ = quorate_protocols::versions::Set { copies: any::<u32>(), weak: any::<u32>(), conflicts: any::<Conflicts>(), sloppy: any::<bool>(), read_repair: any::<bool>(), anti_entropy: any::<bool>(), retry: any::<SpanRange>(), compare: any::<SpanRange>() } }
fn _1736() where quorate_protocols::versions::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1737() { is::<&'static [Setting]>(quorate_protocols::versions::Set::SETTINGS) }
fn _1738(a: &Settings) { is::<quorate_protocols::versions::Set>(quorate_protocols::versions::Set::of(a)) }
fn _1739(a: quorate_protocols::versions::Timer) { match a { quorate_protocols::versions::Timer::Retry => {} quorate_protocols::versions::Timer::Compare => {} quorate_protocols::versions::Timer::HandOff => {} } }
fn _1740() where quorate_protocols::versions::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1741() { is::<&'static [TimerWord]>(quorate_protocols::versions::Timer::WORDS) }
fn _1742() { is::<usize>(quorate_protocols::versions::WRITE) }
fn _1743(a: quorate_protocols::versions::Why) { match a { quorate_protocols::versions::Why::Start {  } => {} quorate_protocols::versions::Why::Restart { kept: a, held: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::versions::Why::CoordinateRead { key: a, needed: b } => { is::<Key>(a); is::<Weight>(b) } quorate_protocols::versions::Why::CoordinateWrite { version: a, key: b, value: c, needed: d } => { is::<Ballot>(a); is::<Key>(b); is::<Value>(c); is::<Weight>(d) } quorate_protocols::versions::Why::WriteBlind { version: a, key: b, value: c, needed: d } => { is::<Ballot>(a); is::<Key>(b); is::<Value>(c); is::<Weight>(d) } quorate_protocols::versions::Why::WriteAgain { version: a, key: b, value: c, needed: d } => { is::<Ballot>(a); is::<Key>(b); is::<Value>(c); is::<Weight>(d) } quorate_protocols::versions::Why::DoneAlready { key: a, value: b } => { is::<Key>(a); is::<Value>(b) } quorate_protocols::versions::Why::UnderWay { key: a } => { is::<Key>(a) } quorate_protocols::versions::Why::TellVersions { key: a, to: b, count: c } => { is::<Key>(a); is::<NodeId>(b); is::<u32>(c) } quorate_protocols::versions::Why::TellHeld { key: a, to: b, owner: c, count: d } => { is::<Key>(a); is::<NodeId>(b); is::<NodeId>(c); is::<u32>(d) } quorate_protocols::versions::Why::Keep { version: a, key: b, value: c, from: d } => { is::<Ballot>(a); is::<Key>(b); is::<Value>(c); is::<NodeId>(d) } quorate_protocols::versions::Why::Replace { version: a, key: b, value: c, replaced: d } => { is::<Ballot>(a); is::<Key>(b); is::<Value>(c); is::<u32>(d) } quorate_protocols::versions::Why::Conflict { version: a, key: b, value: c, other: d } => { is::<Ballot>(a); is::<Key>(b); is::<Value>(c); is::<Ballot>(d) } quorate_protocols::versions::Why::Overrule { winner: a, loser: b, key: c } => { is::<Ballot>(a); is::<Ballot>(b); is::<Key>(c) } quorate_protocols::versions::Why::KnownAlready { version: a, key: b } => { is::<Ballot>(a); is::<Key>(b) } quorate_protocols::versions::Why::Old { version: a, key: b, newer: c } => { is::<Ballot>(a); is::<Key>(b); is::<Ballot>(c) } quorate_protocols::versions::Why::CountStored { from: a, version: b, weight: c, needed: d } => { is::<NodeId>(a); is::<Ballot>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::versions::Why::CountHeld { from: a, owner: b, weight: c, needed: d } => { is::<NodeId>(a); is::<NodeId>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::versions::Why::Written { version: a, key: b, value: c, weight: d } => { is::<Ballot>(a); is::<Key>(b); is::<Value>(c); is::<Weight>(d) } quorate_protocols::versions::Why::CountFound { from: a, count: b, weight: c, needed: d } => { is::<NodeId>(a); is::<u32>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::versions::Why::ReadNothing { key: a, weight: b } => { is::<Key>(a); is::<Weight>(b) } quorate_protocols::versions::Why::ReadOne { key: a, value: b, version: c, weight: d } => { is::<Key>(a); is::<Value>(b); is::<Ballot>(c); is::<Weight>(d) } quorate_protocols::versions::Why::ReadSiblings { key: a, first: b, second: c, count: d } => { is::<Key>(a); is::<Value>(b); is::<Value>(c); is::<u32>(d) } quorate_protocols::versions::Why::Repair { keeper: a, version: b, key: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Key>(c) } quorate_protocols::versions::Why::RepairReplaces { version: a, key: b, value: c } => { is::<Ballot>(a); is::<Key>(b); is::<Value>(c) } quorate_protocols::versions::Why::AskAgain { key: a, keeper: b } => { is::<Key>(a); is::<Option<NodeId>>(b) } quorate_protocols::versions::Why::AskStandIn { stand_in: a, owner: b, key: c } => { is::<NodeId>(a); is::<NodeId>(b); is::<Key>(c) } quorate_protocols::versions::Why::LeaveOut { key: a, keeper: b } => { is::<Key>(a); is::<Option<NodeId>>(b) } quorate_protocols::versions::Why::GiveUp { key: a } => { is::<Key>(a) } quorate_protocols::versions::Why::HoldFor { version: a, key: b, owner: c } => { is::<Ballot>(a); is::<Key>(b); is::<NodeId>(c) } quorate_protocols::versions::Why::HandOff { count: a, owner: b } => { is::<u32>(a); is::<NodeId>(b) } quorate_protocols::versions::Why::HandedOver { version: a, key: b, owner: c } => { is::<Ballot>(a); is::<Key>(b); is::<NodeId>(c) } quorate_protocols::versions::Why::Compare { to: a, keys: b } => { is::<NodeId>(a); is::<u32>(b) } quorate_protocols::versions::Why::Same { from: a } => { is::<NodeId>(a) } quorate_protocols::versions::Why::Differ { from: a, keys: b, key: c } => { is::<NodeId>(a); is::<u32>(b); is::<Key>(c) } quorate_protocols::versions::Why::IgnoredAnswer { from: a, key: b } => { is::<NodeId>(a); is::<Key>(b) } quorate_protocols::versions::Why::NotMine { from: a, key: b } => { is::<NodeId>(a); is::<Key>(b) } quorate_protocols::versions::Why::NothingOpen {  } => {} quorate_protocols::versions::Why::NothingHeld {  } => {} quorate_protocols::versions::Why::NobodyToCompare {  } => {} quorate_protocols::versions::Why::StillWaits { key: a } => { is::<Key>(a) } quorate_protocols::versions::Why::IgnoredRequest {  } => {} quorate_protocols::versions::Why::NobodyCounts { key: a } => { is::<Key>(a) } quorate_protocols::versions::Why::TellNames { key: a, to: b, count: c } => { is::<Key>(a); is::<NodeId>(b); is::<u32>(c) } quorate_protocols::versions::Why::CountNames { from: a, key: b, weight: c, needed: d } => { is::<NodeId>(a); is::<Key>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::versions::Why::FoundCurrent { key: a, weight: b } => { is::<Key>(a); is::<Weight>(b) } } }
fn _1744() where quorate_protocols::versions::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1745() { is::<&'static [RuleWord]>(quorate_protocols::versions::Why::WORDS) }
fn _1746(a: quorate_protocols::versions::Durable) { _ = quorate_protocols::versions::Durable { issued: any::<std::collections::BTreeMap<Key, u32>>(), copies: any::<Vec<Version>>(), held: any::<Vec<(NodeId, Version)>>(), overruled: any::<u32>() } }
fn _1747() where quorate_protocols::versions::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1748(a: quorate_protocols::versions::Write) { match a { quorate_protocols::versions::Write::Issued { 0: a, 1: b } => { is::<Key>(a); is::<u32>(b) } quorate_protocols::versions::Write::Keep { version: a, by_clock: b, overruled: c } => { is::<Version>(a); is::<bool>(b); is::<bool>(c) } quorate_protocols::versions::Write::Replace { 0: a } => { is::<Version>(a) } quorate_protocols::versions::Write::Hold { 0: a, 1: b } => { is::<NodeId>(a); is::<Version>(b) } quorate_protocols::versions::Write::HandedOver { 0: a, 1: b, 2: c } => { is::<NodeId>(a); is::<Key>(b); is::<Ballot>(c) } } }
fn _1749() where quorate_protocols::versions::Write: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _1750() where quorate_protocols::versions::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1751() where VersionStore: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1752(a: &Setup<'_>) { is::<Ring>(quorate_protocols::versions::ring(a)) }
fn _1753() where AnsweredKept: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
fn _1754() where LogsConverge: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _1755(a: Ground) { is::<LogsConverge>(LogsConverge::new(a)) }
fn _1756(a: OnePrimary) { _ = OnePrimary {  } }
fn _1757() where OnePrimary: Send + Sync + Clone + Copy + std::fmt::Debug + std::hash::Hash + Default + Property {}
fn _1758(a: Deposed) { _ = Deposed { epoch: any::<Ballot>() } }
fn _1759() where Deposed: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1760(a: quorate_protocols::primary_backup::Message) { match a { quorate_protocols::primary_backup::Message::Ship { 0: a } => { is::<Ship>(a) } quorate_protocols::primary_backup::Message::Shipped { 0: a } => { is::<Shipped>(a) } quorate_protocols::primary_backup::Message::Missing { 0: a } => { is::<Missing>(a) } quorate_protocols::primary_backup::Message::Deposed { 0: a } => { is::<Deposed>(a) } } }
fn _1761() where quorate_protocols::primary_backup::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Ship> + From<Shipped> + From<Missing> + From<Deposed> + Message {}
const fn _1762(a: &quorate_protocols::primary_backup::Message) { is::<Ballot>(quorate_protocols::primary_backup::Message::epoch(a)) }
fn _1763() { is::<&'static [MessageWord]>(quorate_protocols::primary_backup::Message::WORDS) }
fn _1764(a: Missing) { _ = Missing { epoch: any::<Ballot>(), next: any::<Index>() } }
fn _1765() where Missing: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1766(a: Ship) { _ = Ship { epoch: any::<Ballot>(), prev: any::<EntryId>(), last: any::<Index>(), entries: any::<Vec<Entry>>() } }
fn _1767() where Ship: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1768(a: Shipped) { _ = Shipped { epoch: any::<Ballot>(), upto: any::<Index>() } }
fn _1769() where Shipped: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1770() { is::<usize>(quorate_protocols::primary_backup::ACKNOWLEDGE) }
fn _1771(a: quorate_protocols::primary_backup::Office) { match a { quorate_protocols::primary_backup::Office::Backup => {} quorate_protocols::primary_backup::Office::Primary => {} } }
fn _1772() where quorate_protocols::primary_backup::Office: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1773() { is::<&'static [RoleWord]>(quorate_protocols::primary_backup::Office::WORDS) }
fn _1774() { is::<Spec>(quorate_protocols::primary_backup::SPEC) }
fn _1775(a: quorate_protocols::primary_backup::Set) { _ = quorate_protocols::primary_backup::Set { failover: any::<SpanRange>(), heartbeat: any::<Span>(), wait: any::<bool>() } }
fn _1776() where quorate_protocols::primary_backup::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1777() { is::<&'static [Setting]>(quorate_protocols::primary_backup::Set::SETTINGS) }
fn _1778(a: &Settings) { is::<quorate_protocols::primary_backup::Set>(quorate_protocols::primary_backup::Set::of(a)) }
fn _1779(a: quorate_protocols::primary_backup::Timer) { match a { quorate_protocols::primary_backup::Timer::Failover => {} quorate_protocols::primary_backup::Timer::Heartbeat => {} } }
fn _1780() where quorate_protocols::primary_backup::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1781() { is::<&'static [TimerWord]>(quorate_protocols::primary_backup::Timer::WORDS) }
fn _1782(a: quorate_protocols::primary_backup::Why) { match a { quorate_protocols::primary_backup::Why::Start { last: a, epoch: b } => { is::<Index>(a); is::<Ballot>(b) } quorate_protocols::primary_backup::Why::TakeOver { epoch: a, last: b } => { is::<Ballot>(a); is::<Index>(b) } quorate_protocols::primary_backup::Why::Follow { leader: a, epoch: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::primary_backup::Why::StepDown { leader: a, epoch: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::primary_backup::Why::AnswerAtOnce { index: a, value: b } => { is::<Index>(a); is::<Option<Value>>(b) } quorate_protocols::primary_backup::Why::WaitForBackups { index: a, value: b } => { is::<Index>(a); is::<Option<Value>>(b) } quorate_protocols::primary_backup::Why::AnswerHeld { index: a, weight: b } => { is::<Index>(a); is::<Weight>(b) } quorate_protocols::primary_backup::Why::AnswerAlone { index: a } => { is::<Index>(a) } quorate_protocols::primary_backup::Why::WaitsAlready {  } => {} quorate_protocols::primary_backup::Why::AnswerAgain {  } => {} quorate_protocols::primary_backup::Why::Read { value: a } => { is::<Option<Value>>(a) } quorate_protocols::primary_backup::Why::Redirect { to: a } => { is::<Option<NodeId>>(a) } quorate_protocols::primary_backup::Why::Append { first: a, count: b, leader: c } => { is::<Index>(a); is::<u32>(b); is::<NodeId>(c) } quorate_protocols::primary_backup::Why::HasAll { from: a, upto: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::primary_backup::Why::Discard { from: a, until: b, leader: c } => { is::<Index>(a); is::<Index>(b); is::<NodeId>(c) } quorate_protocols::primary_backup::Why::LacksBefore { prev: a, own: b, next: c } => { is::<Index>(a); is::<Index>(b); is::<Index>(c) } quorate_protocols::primary_backup::Why::CountShipped { from: a, upto: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::primary_backup::Why::ShipFrom { to: a, next: b } => { is::<NodeId>(a); is::<Index>(b) } quorate_protocols::primary_backup::Why::Heartbeat { everywhere: a } => { is::<Index>(a) } quorate_protocols::primary_backup::Why::TellDeposed { to: a, epoch: b, own: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::primary_backup::Why::KnowsEpoch { from: a, epoch: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::primary_backup::Why::Late { from: a, epoch: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::primary_backup::Why::IgnoredTimer {  } => {} quorate_protocols::primary_backup::Why::IgnoredRequest {  } => {} } }
fn _1783() where quorate_protocols::primary_backup::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1784() { is::<&'static [RuleWord]>(quorate_protocols::primary_backup::Why::WORDS) }
fn _1785(a: quorate_protocols::primary_backup::Durable) { _ = quorate_protocols::primary_backup::Durable { epoch: any::<Ballot>(), log: any::<Log>(), earlier: any::<u32>() } }
fn _1786() where quorate_protocols::primary_backup::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1787(a: quorate_protocols::primary_backup::Write) { match a { quorate_protocols::primary_backup::Write::Epoch { 0: a } => { is::<Ballot>(a) } quorate_protocols::primary_backup::Write::Append { 0: a } => { is::<Vec<Entry>>(a) } quorate_protocols::primary_backup::Write::Truncate { 0: a } => { is::<Index>(a) } } }
fn _1788() where quorate_protocols::primary_backup::Write: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _1789() where quorate_protocols::primary_backup::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1790() where PrimaryBackup: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1791() where Backed: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Property {}
const fn _1792(a: Phase) { is::<Backed>(Backed::new(a)) }
fn _1793() where quorate_protocols::vote::properties::Doubt: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _1794(a: Ground) { is::<quorate_protocols::vote::properties::Doubt>(quorate_protocols::vote::properties::Doubt::new(a)) }
fn _1795() { is::<Point>(quorate_protocols::vote::properties::CARRIED) }
fn _1796() { is::<Point>(quorate_protocols::vote::properties::REJECTED) }
fn _1797() where Motions: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
const fn _1798(a: &Motions) { is::<u32>(Motions::count(a)) }
fn _1799(a: &Motions, b: Ballot) { is::<Option<&quorate_protocols::vote::Record>>(Motions::get(a, b)) }
fn _1800(a: &Motions, b: Command) { is::<Option<&quorate_protocols::vote::Record>>(Motions::of(a, b)) }
const fn _1801(a: &Motions) { is::<Option<(Ballot, Command)>>(Motions::last_carried(a)) }
fn _1802(a: &Motions) { is::<_>(Motions::backwards(a)) }
fn _1803(a: &Motions) { is::<usize>(Motions::weight(a)) }
fn _1804() { is::<usize>(quorate_protocols::vote::DECIDE) }
fn _1805(a: quorate_protocols::vote::Flaws) { _ = quorate_protocols::vote::Flaws { counts_heads: any::<bool>(), counts_twice: any::<bool>() } }
fn _1806() where quorate_protocols::vote::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1807() { is::<&'static [Flaw]>(quorate_protocols::vote::Flaws::FLAWS) }
fn _1808(a: &Settings) { is::<quorate_protocols::vote::Flaws>(quorate_protocols::vote::Flaws::of(a)) }
fn _1809(a: quorate_protocols::vote::Role) { match a { quorate_protocols::vote::Role::Idle => {} quorate_protocols::vote::Role::Coordinating => {} quorate_protocols::vote::Role::InDoubt => {} quorate_protocols::vote::Role::Carried => {} quorate_protocols::vote::Role::Rejected => {} } }
fn _1810() where quorate_protocols::vote::Role: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1811() { is::<&'static [RoleWord]>(quorate_protocols::vote::Role::WORDS) }
fn _1812() { is::<Spec>(quorate_protocols::vote::SPEC) }
fn _1813(a: quorate_protocols::vote::Set) { _ = quorate_protocols::vote::Set { retry: any::<SpanRange>(), doubt: any::<SpanRange>(), no_voters: any::<u32>(), picky: any::<bool>() } }
fn _1814() where quorate_protocols::vote::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1815() { is::<&'static [Setting]>(quorate_protocols::vote::Set::SETTINGS) }
fn _1816(a: &Settings) { is::<quorate_protocols::vote::Set>(quorate_protocols::vote::Set::of(a)) }
fn _1817(a: quorate_protocols::vote::Timer) { match a { quorate_protocols::vote::Timer::Retry => {} quorate_protocols::vote::Timer::Doubt => {} } }
fn _1818() where quorate_protocols::vote::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1819() { is::<&'static [TimerWord]>(quorate_protocols::vote::Timer::WORDS) }
fn _1820(a: quorate_protocols::vote::Why) { match a { quorate_protocols::vote::Why::Move { motion: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::vote::Why::MoveLater { value: a, motion: b } => { is::<Option<Value>>(a); is::<Ballot>(b) } quorate_protocols::vote::Why::MovedAlready { value: a } => { is::<Option<Value>>(a) } quorate_protocols::vote::Why::Reopen { motion: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::vote::Why::AskAgain { motion: a } => { is::<Ballot>(a) } quorate_protocols::vote::Why::VoteYes { motion: a, value: b, weight: c } => { is::<Ballot>(a); is::<Option<Value>>(b); is::<Weight>(c) } quorate_protocols::vote::Why::VoteNo { motion: a, value: b, weight: c } => { is::<Ballot>(a); is::<Option<Value>>(b); is::<Weight>(c) } quorate_protocols::vote::Why::RepeatVote { motion: a, yes: b } => { is::<Ballot>(a); is::<bool>(b) } quorate_protocols::vote::Why::CountYes { from: a, motion: b, yes: c, needed: d } => { is::<NodeId>(a); is::<Ballot>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::vote::Why::CountNo { from: a, motion: b, no: c, needed: d } => { is::<NodeId>(a); is::<Ballot>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::vote::Why::CountedAlready { from: a, motion: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::vote::Why::Carried { motion: a, yes: b, needed: c, mean: d } => { is::<Ballot>(a); is::<Weight>(b); is::<Weight>(c); is::<Milli>(d) } quorate_protocols::vote::Why::Rejected { motion: a, no: b, needed: c, mean: d } => { is::<Ballot>(a); is::<Weight>(b); is::<Weight>(c); is::<Milli>(d) } quorate_protocols::vote::Why::CarriedByHeads { motion: a, heads: b, yes: c, needed: d } => { is::<Ballot>(a); is::<u32>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::vote::Why::RejectedByHeads { motion: a, heads: b, no: c, needed: d } => { is::<Ballot>(a); is::<u32>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::vote::Why::CountTwice { from: a, motion: b, yes: c, needed: d } => { is::<NodeId>(a); is::<Ballot>(b); is::<Weight>(c); is::<Weight>(d) } quorate_protocols::vote::Why::LearnCarried { from: a, motion: b, value: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::vote::Why::LearnRejected { from: a, motion: b, value: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Option<Value>>(c) } quorate_protocols::vote::Why::KnownAlready { from: a, motion: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::vote::Why::InDoubt { motion: a, open: b } => { is::<Ballot>(a); is::<u32>(b) } quorate_protocols::vote::Why::AnswerWithOutcome { to: a, motion: b, carried: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<bool>(c) } quorate_protocols::vote::Why::CannotTell { to: a, motion: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::vote::Why::AnswerDecided { value: a, carried: b } => { is::<Option<Value>>(a); is::<bool>(b) } quorate_protocols::vote::Why::AnswerRead { value: a } => { is::<Option<Value>>(a) } quorate_protocols::vote::Why::Start {  } => {} quorate_protocols::vote::Why::Restart { known: a, open: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::vote::Why::IgnoredAnswer { from: a, motion: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::vote::Why::IgnoredRetry {  } => {} quorate_protocols::vote::Why::IgnoredDoubt {  } => {} quorate_protocols::vote::Why::IgnoredRequest {  } => {} } }
fn _1821() where quorate_protocols::vote::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1822() { is::<&'static [RuleWord]>(quorate_protocols::vote::Why::WORDS) }
fn _1823(a: quorate_protocols::vote::Message) { match a { quorate_protocols::vote::Message::Ask { 0: a } => { is::<Ask>(a) } quorate_protocols::vote::Message::Answer { 0: a } => { is::<quorate_protocols::vote::Answer>(a) } quorate_protocols::vote::Message::Decision { 0: a } => { is::<Decision>(a) } quorate_protocols::vote::Message::Inquire { 0: a } => { is::<quorate_protocols::vote::Inquire>(a) } } }
fn _1824() where quorate_protocols::vote::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Ask> + From<quorate_protocols::vote::Answer> + From<Decision> + From<quorate_protocols::vote::Inquire> + Message {}
fn _1825() { is::<&'static [MessageWord]>(quorate_protocols::vote::Message::WORDS) }
fn _1826(a: Ask) { _ = Ask { motion: any::<Ballot>(), command: any::<Command>() } }
fn _1827() where Ask: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1828(a: quorate_protocols::vote::Answer) { _ = quorate_protocols::vote::Answer { motion: any::<Ballot>(), yes: any::<bool>() } }
fn _1829() where quorate_protocols::vote::Answer: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1830(a: Decision) { _ = Decision { motion: any::<Ballot>(), command: any::<Command>(), carried: any::<bool>() } }
fn _1831() where Decision: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1832(a: quorate_protocols::vote::Inquire) { _ = quorate_protocols::vote::Inquire { motion: any::<Ballot>() } }
fn _1833() where quorate_protocols::vote::Inquire: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1834(a: quorate_protocols::vote::Record) { _ = quorate_protocols::vote::Record { command: any::<Command>(), vote: any::<Option<bool>>(), carried: any::<Option<bool>>() } }
fn _1835() where quorate_protocols::vote::Record: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1836(a: quorate_protocols::vote::Durable) { _ = quorate_protocols::vote::Durable { round: any::<u32>(), open: any::<Option<(Ballot, Command)>>(), motions: any::<Motions>(), voted: any::<Option<(Ballot, Command)>>() } }
fn _1837() where quorate_protocols::vote::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1838(a: quorate_protocols::vote::Write) { match a { quorate_protocols::vote::Write::Opened { 0: a, 1: b } => { is::<Ballot>(a); is::<Command>(b) } quorate_protocols::vote::Write::Voted { 0: a, 1: b, 2: c } => { is::<Ballot>(a); is::<Command>(b); is::<bool>(c) } quorate_protocols::vote::Write::Decided { 0: a, 1: b, 2: c } => { is::<Ballot>(a); is::<Command>(b); is::<bool>(c) } } }
fn _1839() where quorate_protocols::vote::Write: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1840() where quorate_protocols::vote::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1841() where quorate_protocols::vote::Vote: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1842() where quorate_protocols::commit::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1843(a: &quorate_protocols::commit::Config, b: Command) { is::<NodeSet>(quorate_protocols::commit::Config::parties(a, b)) }
fn _1844(a: &quorate_protocols::commit::Config, b: NodeId) { is::<bool>(quorate_protocols::commit::Config::begins_as_foretold(a, b)) }
fn _1845(a: &quorate_protocols::commit::Config) { is::<Cost>(quorate_protocols::commit::Config::cost(a)) }
fn _1846(a: Cost) { _ = Cost { delays: any::<u32>(), messages: any::<u32>(), writes: any::<u32>() } }
fn _1847() where Cost: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1848(a: &str, b: &Setup<'_>) { is::<Option<quorate_protocols::commit::Config>>(quorate_protocols::commit::config(a, b)) }
fn _1849(a: quorate_protocols::commit::Durable) { _ = quorate_protocols::commit::Durable { era: any::<u32>(), life: any::<u32>(), round: any::<u32>(), stored: any::<Vec<Stored>>(), prepared: any::<Vec<Transaction>>(), outcomes: any::<Outcomes>(), done: any::<quorate_lab::machines::Sessions>(), refused: any::<quorate_lab::machines::Sessions>(), commits: any::<Vec<(Ballot, Deal)>>(), polls: any::<Vec<Poll>>() } }
fn _1850() where quorate_protocols::commit::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1851(a: &quorate_protocols::commit::Durable, b: Key) { is::<Option<&Transaction>>(quorate_protocols::commit::Durable::holder(a, b)) }
fn _1852(a: &quorate_protocols::commit::Durable, b: Ballot) { is::<Option<&Transaction>>(quorate_protocols::commit::Durable::in_doubt(a, b)) }
fn _1853(a: &quorate_protocols::commit::Durable, b: Ballot) { is::<Option<&Poll>>(quorate_protocols::commit::Durable::poll(a, b)) }
fn _1854() where Outcomes: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash {}
fn _1855(a: &Outcomes, b: Ballot) { is::<Option<bool>>(Outcomes::get(a, b)) }
const fn _1856(a: &Outcomes) { is::<u32>(Outcomes::count(a)) }
fn _1857(a: Poll) { _ = Poll { tx: any::<Ballot>(), deal: any::<Deal>(), promised: any::<Ballot>(), accepted: any::<Vec<(NodeId, Ballot, bool)>>() } }
fn _1858() where Poll: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1859(a: quorate_protocols::commit::Write) { match a { quorate_protocols::commit::Write::Era { 0: a } => { is::<u32>(a) } quorate_protocols::commit::Write::Life { 0: a } => { is::<u32>(a) } quorate_protocols::commit::Write::Prepared { 0: a } => { is::<Transaction>(a) } quorate_protocols::commit::Write::PreCommitted { 0: a } => { is::<Ballot>(a) } quorate_protocols::commit::Write::Settled { tx: a, commit: b, request: c } => { is::<Ballot>(a); is::<bool>(b); is::<Option<RequestId>>(c) } quorate_protocols::commit::Write::Refused { 0: a } => { is::<RequestId>(a) } quorate_protocols::commit::Write::Committed { 0: a, 1: b } => { is::<Ballot>(a); is::<Deal>(b) } quorate_protocols::commit::Write::Forgot { 0: a } => { is::<Ballot>(a) } quorate_protocols::commit::Write::Promised { 0: a, 1: b, 2: c } => { is::<Ballot>(a); is::<Deal>(b); is::<Ballot>(c) } quorate_protocols::commit::Write::Accepted { tx: a, deal: b, ballot: c, yes: d, no: e } => { is::<Ballot>(a); is::<Deal>(b); is::<Ballot>(c); is::<NodeSet>(d); is::<NodeSet>(e) } } }
fn _1860() where quorate_protocols::commit::Write: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _1861(a: quorate_protocols::commit::Message) { match a { quorate_protocols::commit::Message::Begin { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Prepare { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Vote { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::PreCommit { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::PreAck { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Decision { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Ack { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Inquire { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Poll { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::State { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Propose { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Accepted { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Lead { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Promise { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Nack { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Back { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Seek { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Found { 0: a } => { is::<_>(a) } quorate_protocols::commit::Message::Drop { 0: a } => { is::<_>(a) } } }
fn _1862() where quorate_protocols::commit::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Message {}
fn _1863() { is::<&'static [MessageWord]>(quorate_protocols::commit::Message::WORDS) }
fn _1864(a: Reached) { match a { Reached::Waiting => {} Reached::PreCommitted => {} Reached::Over { 0: a } => { is::<bool>(a) } } }
fn _1865() where Reached: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1866() { is::<usize>(quorate_protocols::commit::ACCEPT) }
fn _1867() { is::<usize>(quorate_protocols::commit::ALL) }
fn _1868(a: Conflict) { match a { Conflict::WaitDie => {} Conflict::Abort => {} } }
fn _1869() where Conflict: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _1870() { is::<SettingKind>(Conflict::KIND) }
fn _1871(a: Conflict) { is::<Text>(Conflict::name(a)) }
fn _1872() { is::<Setting>(quorate_protocols::commit::DOUBT) }
fn _1873(a: Layout) { match a { Layout::Apart => {} Layout::Together => {} } }
fn _1874() where Layout: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _1875() { is::<SettingKind>(Layout::KIND) }
fn _1876(a: Layout) { is::<Text>(Layout::name(a)) }
fn _1877() { is::<usize>(quorate_protocols::commit::PREPARE) }
fn _1878() { is::<Setting>(quorate_protocols::commit::RETRY) }
fn _1879(a: quorate_protocols::commit::Role) { match a { quorate_protocols::commit::Role::Working => {} quorate_protocols::commit::Role::InDoubt => {} quorate_protocols::commit::Role::PreCommitted => {} quorate_protocols::commit::Role::Coordinating => {} quorate_protocols::commit::Role::TakingOver => {} quorate_protocols::commit::Role::Committed => {} quorate_protocols::commit::Role::Aborted => {} } }
fn _1880() where quorate_protocols::commit::Role: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1881() { is::<&'static [RoleWord]>(quorate_protocols::commit::Role::WORDS) }
fn _1882(a: quorate_protocols::commit::Timer) { match a { quorate_protocols::commit::Timer::Retry => {} quorate_protocols::commit::Timer::Doubt => {} } }
fn _1883() where quorate_protocols::commit::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1884() { is::<&'static [TimerWord]>(quorate_protocols::commit::Timer::WORDS) }
fn _1885(a: Variant) { match a { Variant::Leader => {} Variant::Managers => {} } }
fn _1886() where Variant: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _1887() { is::<SettingKind>(Variant::KIND) }
fn _1888(a: Variant) { is::<Text>(Variant::name(a)) }
fn _1889(a: quorate_protocols::commit::Why) { match a { quorate_protocols::commit::Why::Start {  } => {} quorate_protocols::commit::Why::Restart { open: a, log: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::commit::Why::Begin { tx: a, value: b, parties: c } => { is::<Ballot>(a); is::<Option<Value>>(b); is::<u32>(c) } quorate_protocols::commit::Why::BeginWaits { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::ReadWaits { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::AnswerRead { value: a } => { is::<Option<Value>>(a) } quorate_protocols::commit::Why::AnswerDecided { commit: a } => { is::<bool>(a) } quorate_protocols::commit::Why::UnderWay {  } => {} quorate_protocols::commit::Why::RefuseClient {  } => {} quorate_protocols::commit::Why::Redirect { to: a } => { is::<NodeId>(a) } quorate_protocols::commit::Why::RefuseForGood { owner: a } => { is::<NodeId>(a) } quorate_protocols::commit::Why::RefuseRead { owner: a } => { is::<NodeId>(a) } quorate_protocols::commit::Why::NoManagers {  } => {} quorate_protocols::commit::Why::IgnoredRequest {  } => {} quorate_protocols::commit::Why::AskAll { tx: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::commit::Why::VoteYes { tx: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::commit::Why::VoteNo { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::LockWaits { tx: a, holder: b } => { is::<Ballot>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::LockDies { tx: a, holder: b } => { is::<Ballot>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::RepeatVote { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::CountYes { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::DecideCommit { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::DecideAbort { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::GiveUp { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::CommitUnlogged { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::PresumeAbort { to: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::CountDone { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::Forget { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::TellAgain { open: a } => { is::<u32>(a) } quorate_protocols::commit::Why::LearnCommit { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::LearnAbort { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::InDoubt { tx: a, open: b } => { is::<Ballot>(a); is::<u32>(b) } quorate_protocols::commit::Why::AbortAlone { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::ChangeMind { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::AnswerOutcome { to: a, tx: b, commit: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<bool>(c) } quorate_protocols::commit::Why::AskAnother { tx: a, leader: b, coordinator: c } => { is::<Ballot>(a); is::<NodeId>(b); is::<NodeId>(c) } quorate_protocols::commit::Why::CannotTell { to: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::PreCommitAll { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::PreCommit { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::RepeatAck { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::CountAck { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::CommitWithout { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::NotYet { tx: a } => { is::<Ballot>(a) } quorate_protocols::commit::Why::WasAway { tx: a, heard: b } => { is::<Ballot>(a); is::<u32>(b) } quorate_protocols::commit::Why::StandIn { tx: a, silence: b } => { is::<Ballot>(a); is::<u32>(b) } quorate_protocols::commit::Why::TellState { to: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::CountState { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::EndAsOne { tx: a, commit: b } => { is::<Ballot>(a); is::<bool>(b) } quorate_protocols::commit::Why::EndByCommit { tx: a, heard: b } => { is::<Ballot>(a); is::<u32>(b) } quorate_protocols::commit::Why::EndByAbort { tx: a, heard: b } => { is::<Ballot>(a); is::<u32>(b) } quorate_protocols::commit::Why::HoldVote { from: a, tx: b, missing: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<u32>(c) } quorate_protocols::commit::Why::Accept { tx: a, ballot: b, yes: c, no: d } => { is::<Ballot>(a); is::<Ballot>(b); is::<u32>(c); is::<u32>(d) } quorate_protocols::commit::Why::AcceptAgain { tx: a, ballot: b } => { is::<Ballot>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::AcceptUnlogged { tx: a, ballot: b } => { is::<Ballot>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::RefuseAccept { tx: a, ballot: b, promised: c } => { is::<Ballot>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::commit::Why::TakeOver { tx: a, ballot: b } => { is::<Ballot>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::Promise { tx: a, ballot: b, votes: c } => { is::<Ballot>(a); is::<Ballot>(b); is::<u32>(c) } quorate_protocols::commit::Why::RefusePrepare { tx: a, ballot: b, promised: c } => { is::<Ballot>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::commit::Why::CountPromise { from: a, tx: b, ballot: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::commit::Why::ProposeRest { tx: a, ballot: b, yes: c, free: d } => { is::<Ballot>(a); is::<Ballot>(b); is::<u32>(c); is::<u32>(d) } quorate_protocols::commit::Why::CountAccepted { from: a, tx: b, ballot: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::commit::Why::Chosen { tx: a, ballot: b } => { is::<Ballot>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::CountNack { from: a, tx: b, promised: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::commit::Why::KnownAlready { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::IgnoredContrary { from: a, tx: b, known: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<bool>(c) } quorate_protocols::commit::Why::IgnoredBegin { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::IgnoredVote { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::IgnoredAck { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::IgnoredPreCommit { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::IgnoredState { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::commit::Why::IgnoredPromise { from: a, tx: b, ballot: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::commit::Why::IgnoredAccepted { from: a, tx: b, ballot: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::commit::Why::IgnoredNack { from: a, tx: b, ballot: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<Ballot>(c) } quorate_protocols::commit::Why::IgnoredRetry {  } => {} quorate_protocols::commit::Why::IgnoredDoubt {  } => {} quorate_protocols::commit::Why::NoteLife { from: a, era: b } => { is::<NodeId>(a); is::<u32>(b) } quorate_protocols::commit::Why::HaveRequest { from: a } => { is::<NodeId>(a) } quorate_protocols::commit::Why::LackRequest { from: a } => { is::<NodeId>(a) } quorate_protocols::commit::Why::LeaveTo { from: a } => { is::<NodeId>(a) } quorate_protocols::commit::Why::DropRequest { from: a } => { is::<NodeId>(a) } } }
fn _1890() where quorate_protocols::commit::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1891() { is::<&'static [RuleWord]>(quorate_protocols::commit::Why::WORDS) }
fn _1892(a: Deal) { _ = Deal { command: any::<Command>(), parties: any::<NodeSet>(), coordinator: any::<NodeId>() } }
fn _1893() where Deal: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<Transaction> {}
fn _1894() where TwoPhase: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1895() where ThreePhase: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1896() where PaxosCommit: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1897() where OfGroups: Clone + std::hash::Hash + Property {}
fn _1898(a: impl Property + 'static) { is::<OfGroups>(OfGroups::new(a)) }
fn _1899() where quorate_protocols::replicated_commit::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1900(a: Ended) { _ = Ended { term: any::<Term>(), tx: any::<Ballot>(), commit: any::<bool>() } }
fn _1901() where Ended: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1902(a: quorate_protocols::replicated_commit::Inquire) { _ = quorate_protocols::replicated_commit::Inquire { term: any::<Term>(), tx: any::<Ballot>() } }
fn _1903() where quorate_protocols::replicated_commit::Inquire: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1904(a: quorate_protocols::replicated_commit::Message) { match a { quorate_protocols::replicated_commit::Message::Prepare { 0: a } => { is::<quorate_protocols::replicated_commit::Prepare>(a) } quorate_protocols::replicated_commit::Message::Vote { 0: a } => { is::<quorate_protocols::replicated_commit::Vote>(a) } quorate_protocols::replicated_commit::Message::Ended { 0: a } => { is::<Ended>(a) } quorate_protocols::replicated_commit::Message::Inquire { 0: a } => { is::<quorate_protocols::replicated_commit::Inquire>(a) } quorate_protocols::replicated_commit::Message::Raft { 0: a } => { is::<quorate_protocols::raft::Message>(a) } } }
fn _1905() where quorate_protocols::replicated_commit::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<quorate_protocols::replicated_commit::Prepare> + From<quorate_protocols::replicated_commit::Vote> + From<Ended> + From<quorate_protocols::replicated_commit::Inquire> + Message {}
fn _1906() { is::<&'static [MessageWord]>(quorate_protocols::replicated_commit::Message::WORDS) }
fn _1907(a: quorate_protocols::replicated_commit::Prepare) { _ = quorate_protocols::replicated_commit::Prepare { term: any::<Term>(), tx: any::<Ballot>(), command: any::<Command>() } }
fn _1908() where quorate_protocols::replicated_commit::Prepare: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1909(a: quorate_protocols::replicated_commit::Vote) { _ = quorate_protocols::replicated_commit::Vote { term: any::<Term>(), tx: any::<Ballot>(), yes: any::<bool>() } }
fn _1910() where quorate_protocols::replicated_commit::Vote: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _1911() where ReplicatedCommit: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _1912(a: quorate_protocols::replicated_commit::Flaws) { _ = quorate_protocols::replicated_commit::Flaws { votes_unreplicated: any::<bool>(), decides_unreplicated: any::<bool>() } }
fn _1913() where quorate_protocols::replicated_commit::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1914() { is::<&'static [Flaw]>(quorate_protocols::replicated_commit::Flaws::FLAWS) }
fn _1915(a: &Settings) { is::<quorate_protocols::replicated_commit::Flaws>(quorate_protocols::replicated_commit::Flaws::of(a)) }
fn _1916(a: Leading) { match a { Leading::Coordinating => {} Leading::InDoubt => {} } }
fn _1917() where Leading: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1918() { is::<&'static [RoleWord]>(Leading::WORDS) }
fn _1919() { is::<Spec>(quorate_protocols::replicated_commit::SPEC) }
fn _1920(a: quorate_protocols::replicated_commit::Set) { _ = quorate_protocols::replicated_commit::Set { shards: any::<u32>(), retry: any::<SpanRange>(), doubt: any::<SpanRange>(), election: any::<SpanRange>(), heartbeat: any::<Span>() } }
fn _1921() where quorate_protocols::replicated_commit::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1922() { is::<&'static [Setting]>(quorate_protocols::replicated_commit::Set::SETTINGS) }
fn _1923(a: &Settings) { is::<quorate_protocols::replicated_commit::Set>(quorate_protocols::replicated_commit::Set::of(a)) }
fn _1924(a: quorate_protocols::replicated_commit::Timer) { match a { quorate_protocols::replicated_commit::Timer::Retry => {} quorate_protocols::replicated_commit::Timer::Doubt => {} quorate_protocols::replicated_commit::Timer::Raft { 0: a } => { is::<quorate_protocols::raft::Timer>(a) } } }
fn _1925() where quorate_protocols::replicated_commit::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1926() { is::<&'static [TimerWord]>(quorate_protocols::replicated_commit::Timer::WORDS) }
fn _1927(a: quorate_protocols::replicated_commit::Why) { match a { quorate_protocols::replicated_commit::Why::TakeUp { doubts: a } => { is::<u32>(a) } quorate_protocols::replicated_commit::Why::LeaveOpen { open: a, waiting: b } => { is::<u32>(a); is::<u32>(b) } quorate_protocols::replicated_commit::Why::OtherShard { to: a } => { is::<Option<NodeId>>(a) } quorate_protocols::replicated_commit::Why::IgnoredRequest {  } => {} quorate_protocols::replicated_commit::Why::NoNumberLeft {  } => {} quorate_protocols::replicated_commit::Why::UnderWay {  } => {} quorate_protocols::replicated_commit::Why::AskWaits { holder: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::Begin { tx: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::replicated_commit::Why::AskAgain { tx: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::GiveUp { tx: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::DecideCommit { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::DecideUnlogged { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::DecideAbort { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::IgnoredVote { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::TellCommit { tx: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::TellAbort { tx: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::AnswerOutcome { to: a, tx: b, commit: c } => { is::<NodeId>(a); is::<Ballot>(b); is::<bool>(c) } quorate_protocols::replicated_commit::Why::NotYet { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::AbortUnknown { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::Prepare { tx: a, value: b } => { is::<Ballot>(a); is::<Option<Value>>(b) } quorate_protocols::replicated_commit::Why::VoteYes { tx: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::VoteNo { tx: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::VoteUnlogged { tx: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::RepeatVote { tx: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::VoteLater { tx: a } => { is::<Ballot>(a) } quorate_protocols::replicated_commit::Why::EndedBefore { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::LockWaits { tx: a, holder: b } => { is::<Ballot>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::LockDies { tx: a, holder: b } => { is::<Ballot>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::LearnCommit { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::LearnAbort { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::KnownAlready { from: a, tx: b } => { is::<NodeId>(a); is::<Ballot>(b) } quorate_protocols::replicated_commit::Why::InDoubt { tx: a, open: b } => { is::<Ballot>(a); is::<u32>(b) } quorate_protocols::replicated_commit::Why::DoesNotLead { from: a } => { is::<NodeId>(a) } quorate_protocols::replicated_commit::Why::IgnoredStranger { from: a } => { is::<NodeId>(a) } quorate_protocols::replicated_commit::Why::IgnoredTimer {  } => {} } }
fn _1928() where quorate_protocols::replicated_commit::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1929() { is::<&'static [RuleWord]>(quorate_protocols::replicated_commit::Why::WORDS) }
fn _1930() { is::<PropertyWord>(quorate_protocols::lock_service::properties::TOKENS_RISE) }
fn _1931() where TokensRise: Send + Sync + Clone + std::fmt::Debug + Default + std::hash::Hash + Property {}
fn _1932() { is::<TokensRise>(TokensRise::new()) }
fn _1933(a: quorate_protocols::lock_service::Durable) { _ = quorate_protocols::lock_service::Durable { raft: any::<quorate_protocols::raft::Durable>(), own: any::<Disk>() } }
fn _1934() where quorate_protocols::lock_service::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1935(a: quorate_protocols::lock_service::Message) { match a { quorate_protocols::lock_service::Message::Lock { 0: a } => { is::<quorate_protocols::locking::messages::Message>(a) } quorate_protocols::lock_service::Message::Raft { 0: a } => { is::<quorate_protocols::raft::Message>(a) } } }
fn _1936() where quorate_protocols::lock_service::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Message {}
fn _1937(a: quorate_protocols::lock_service::Timer) { match a { quorate_protocols::lock_service::Timer::Lock { 0: a } => { is::<quorate_protocols::locking::Timer>(a) } quorate_protocols::lock_service::Timer::Raft { 0: a } => { is::<quorate_protocols::raft::Timer>(a) } } }
fn _1938() where quorate_protocols::lock_service::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _1939(a: quorate_protocols::lock_service::Write) { match a { quorate_protocols::lock_service::Write::Raft { 0: a } => { is::<quorate_protocols::raft::Write>(a) } quorate_protocols::lock_service::Write::Own { 0: a } => { is::<Put>(a) } } }
fn _1940() where quorate_protocols::lock_service::Write: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _1941() where quorate_protocols::lock_service::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1942() where LockService: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Locking + Protocol {}
fn _1943(a: quorate_protocols::lock_service::Flaws) { _ = quorate_protocols::lock_service::Flaws { no_fencing: any::<bool>(), careless_release: any::<bool>(), same_token: any::<bool>(), no_margin: any::<bool>() } }
fn _1944() where quorate_protocols::lock_service::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1945() { is::<&'static [Flaw]>(quorate_protocols::lock_service::Flaws::FLAWS) }
fn _1946(a: &Settings) { is::<quorate_protocols::lock_service::Flaws>(quorate_protocols::lock_service::Flaws::of(a)) }
fn _1947() { is::<Spec>(quorate_protocols::lock_service::SPEC) }
fn _1948(a: quorate_protocols::lock_service::Set) { _ = quorate_protocols::lock_service::Set { lease: any::<Span>(), margin: any::<Span>(), work: any::<SpanRange>(), retry: any::<SpanRange>(), election: any::<SpanRange>(), heartbeat: any::<Span>(), first_token: any::<u32>() } }
fn _1949() where quorate_protocols::lock_service::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1950() { is::<&'static [Setting]>(quorate_protocols::lock_service::Set::SETTINGS) }
fn _1951(a: &Settings) { is::<quorate_protocols::lock_service::Set>(quorate_protocols::lock_service::Set::of(a)) }
fn _1952() where quorate_protocols::majority_lock::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _1953(a: quorate_protocols::majority_lock::Durable) { is::<&Disk>(&a.own) }
fn _1954() where quorate_protocols::majority_lock::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _1955() where MajorityLock: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Locking + Protocol {}
fn _1956(a: quorate_protocols::majority_lock::Write) { match a { quorate_protocols::majority_lock::Write::Own { 0: a } => { is::<Put>(a) } quorate_protocols::majority_lock::Write::Grant { 0: a, 1: b } => { is::<Key>(a); is::<_>(b) } } }
fn _1957() where quorate_protocols::majority_lock::Write: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1958() { is::<usize>(quorate_protocols::majority_lock::ACQUIRE) }
fn _1959(a: quorate_protocols::majority_lock::Flaws) { _ = quorate_protocols::majority_lock::Flaws { careless_release: any::<bool>(), late_writes: any::<bool>(), no_margin: any::<bool>() } }
fn _1960() where quorate_protocols::majority_lock::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1961() { is::<&'static [Flaw]>(quorate_protocols::majority_lock::Flaws::FLAWS) }
fn _1962(a: &Settings) { is::<quorate_protocols::majority_lock::Flaws>(quorate_protocols::majority_lock::Flaws::of(a)) }
fn _1963(a: Granting) { match a { Granting::Server => {} } }
fn _1964() where Granting: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _1965() { is::<&'static [RoleWord]>(Granting::WORDS) }
fn _1966() { is::<Spec>(quorate_protocols::majority_lock::SPEC) }
fn _1967(a: quorate_protocols::majority_lock::Set) { _ = quorate_protocols::majority_lock::Set { lease: any::<Span>(), margin: any::<Span>(), work: any::<SpanRange>(), retry: any::<SpanRange>() } }
fn _1968() where quorate_protocols::majority_lock::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1969() { is::<&'static [Setting]>(quorate_protocols::majority_lock::Set::SETTINGS) }
fn _1970(a: &Settings) { is::<quorate_protocols::majority_lock::Set>(quorate_protocols::majority_lock::Set::of(a)) }
fn _1971(a: quorate_protocols::majority_lock::Why) { match a { quorate_protocols::majority_lock::Why::CountGrant { from: a, weight: b, threshold: c } => { is::<NodeId>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::majority_lock::Why::WinMajority { token: a, weight: b, threshold: c } => { is::<u32>(a); is::<Weight>(b); is::<Weight>(c) } quorate_protocols::majority_lock::Why::LoseMajority { token: a } => { is::<u32>(a) } quorate_protocols::majority_lock::Why::GiveUpAttempt { token: a } => { is::<u32>(a) } quorate_protocols::majority_lock::Why::CountHeld { from: a, token: b } => { is::<NodeId>(a); is::<u32>(b) } } }
fn _1972() where quorate_protocols::majority_lock::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1973() { is::<&'static [RuleWord]>(quorate_protocols::majority_lock::Why::WORDS) }
fn _1974() where Close: Send + Sync + Clone + std::fmt::Debug + Eventually {}
const fn _1975(a: i64, b: i64) { is::<Close>(Close::new(a, b)) }
fn _1976(a: MeanAtRisk) { _ = MeanAtRisk {  } }
fn _1977() where MeanAtRisk: Send + Sync + Clone + Copy + std::fmt::Debug + Default + Sometimes {}
fn _1978() where MeanMoved: Send + Sync + Clone + std::fmt::Debug + Sometimes {}
const fn _1979(a: i64, b: i64) { is::<MeanMoved>(MeanMoved::new(a, b)) }
fn _1980() where MeanPreserved: Send + Sync + Clone + std::fmt::Debug + std::hash::Hash + Default + Property {}
fn _1981() { is::<MeanPreserved>(MeanPreserved::new()) }
fn _1982() where Graph: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _1983(a: usize, b: Shape) { is::<Graph>(Graph::new(a, b)) }
fn _1984(a: &Graph) { is::<usize>(Graph::nodes(a)) }
fn _1985(a: &Graph, b: usize) { is::<NodeSet>(Graph::neighbours(a, b)) }
fn _1986(a: &Graph, b: usize) { is::<i64>(Graph::degree(a, b)) }
fn _1987(a: &Graph, b: Scheme) { is::<_>(Graph::shares(a, b)) }
fn _1988(a: &Graph) { is::<i64>(Graph::best_constant(a)) }
fn _1989(a: &Graph, b: Scheme) { is::<f64>(Graph::factor(a, b)) }
fn _1990(a: Shape) { match a { Shape::Ring => {} Shape::Path => {} Shape::Star => {} Shape::Complete => {} Shape::Grid => {} Shape::Random { 0: a } => { is::<u32>(a) } Shape::Drawn { 0: a } => { is::<u128>(a) } } }
fn _1991() where Shape: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1992(a: Share) { _ = Share { over: any::<i64>(), under: any::<i64>() } }
fn _1993() where Share: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _1994(a: Share, b: i64) { is::<i64>(Share::of(a, b)) }
fn _1995(a: quorate_protocols::average::Flaws) { _ = quorate_protocols::average::Flaws { own_degree: any::<bool>() } }
fn _1996() where quorate_protocols::average::Flaws: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _1997() { is::<&'static [Flaw]>(quorate_protocols::average::Flaws::FLAWS) }
fn _1998(a: &Settings) { is::<quorate_protocols::average::Flaws>(quorate_protocols::average::Flaws::of(a)) }
fn _1999(a: Links) { match a { Links::Ring => {} Links::Path => {} Links::Star => {} Links::Complete => {} Links::Grid => {} Links::Random => {} Links::Drawn => {} } }
fn _2000() where Links: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _2001() { is::<SettingKind>(Links::KIND) }
fn _2002(a: Links) { is::<Text>(Links::name(a)) }
fn _2003(a: quorate_protocols::average::Role) { match a { quorate_protocols::average::Role::Averaging => {} quorate_protocols::average::Role::Short => {} } }
fn _2004() where quorate_protocols::average::Role: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _2005() { is::<&'static [RoleWord]>(quorate_protocols::average::Role::WORDS) }
fn _2006() { is::<Spec>(quorate_protocols::average::SPEC) }
fn _2007(a: Scheme) { match a { Scheme::MaxDegree => {} Scheme::MaxDegreeLazy => {} Scheme::Metropolis => {} Scheme::MetropolisLazy => {} Scheme::Uniform => {} Scheme::BestConstant => {} Scheme::PushSum => {} } }
fn _2008() where Scheme: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _2009() { is::<SettingKind>(Scheme::KIND) }
fn _2010(a: Scheme) { is::<Text>(Scheme::name(a)) }
fn _2011(a: quorate_protocols::average::Set) { _ = quorate_protocols::average::Set { round: any::<Span>(), graph: any::<Links>(), shuffle: any::<u32>(), drawn: any::<u128>(), shares: any::<Scheme>(), start: any::<Start>() } }
fn _2012() where quorate_protocols::average::Set: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2013() { is::<&'static [Setting]>(quorate_protocols::average::Set::SETTINGS) }
fn _2014(a: &Settings) { is::<quorate_protocols::average::Set>(quorate_protocols::average::Set::of(a)) }
fn _2015(a: Start) { match a { Start::Weight => {} Start::Place => {} Start::Spike => {} } }
fn _2016() where Start: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Settable {}
fn _2017() { is::<SettingKind>(Start::KIND) }
fn _2018(a: Start) { is::<Text>(Start::name(a)) }
fn _2019(a: quorate_protocols::average::Timer) { match a { quorate_protocols::average::Timer::Round => {} } }
fn _2020() where quorate_protocols::average::Timer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + TimerKind {}
fn _2021() { is::<&'static [TimerWord]>(quorate_protocols::average::Timer::WORDS) }
fn _2022(a: quorate_protocols::average::Why) { match a { quorate_protocols::average::Why::Start { own: a } => { is::<Milli>(a) } quorate_protocols::average::Why::Restart { round: a, level: b } => { is::<u32>(a); is::<Milli>(b) } quorate_protocols::average::Why::Hear { from: a, level: b } => { is::<NodeId>(a); is::<Milli>(b) } quorate_protocols::average::Why::Move { round: a, level: b, by: c } => { is::<u32>(a); is::<Milli>(b); is::<Milli>(c) } quorate_protocols::average::Why::MoveWithout { round: a, missing: b, level: c } => { is::<u32>(a); is::<u32>(b); is::<Milli>(c) } quorate_protocols::average::Why::MoveLater { round: a, missing: b, level: c } => { is::<u32>(a); is::<u32>(b); is::<Milli>(c) } quorate_protocols::average::Why::KeepAll { level: a } => { is::<Milli>(a) } quorate_protocols::average::Why::GoOn { from: a, round: b } => { is::<NodeId>(a); is::<u32>(b) } quorate_protocols::average::Why::IgnoredLate { from: a, round: b, now: c } => { is::<NodeId>(a); is::<u32>(b); is::<u32>(c) } quorate_protocols::average::Why::LastLonger { from: a, round: b } => { is::<NodeId>(a); is::<u32>(b) } quorate_protocols::average::Why::IgnoredStranger { from: a, round: b } => { is::<NodeId>(a); is::<u32>(b) } quorate_protocols::average::Why::AnswerRead { level: a } => { is::<Milli>(a) } quorate_protocols::average::Why::IgnoredRequest {  } => {} quorate_protocols::average::Why::OwnDegree {  } => {} } }
fn _2023() where quorate_protocols::average::Why: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2024() { is::<&'static [RuleWord]>(quorate_protocols::average::Why::WORDS) }
fn _2025(a: quorate_protocols::average::Message) { match a { quorate_protocols::average::Message::Value { 0: a } => { is::<quorate_protocols::average::Value>(a) } quorate_protocols::average::Message::Push { 0: a } => { is::<Push>(a) } } }
fn _2026() where quorate_protocols::average::Message: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + From<quorate_protocols::average::Value> + From<Push> + Message {}
const fn _2027(a: &quorate_protocols::average::Message) { is::<u32>(quorate_protocols::average::Message::round(a)) }
fn _2028() { is::<&'static [MessageWord]>(quorate_protocols::average::Message::WORDS) }
fn _2029(a: quorate_protocols::average::Value) { _ = quorate_protocols::average::Value { round: any::<u32>(), level: any::<i64>() } }
fn _2030() where quorate_protocols::average::Value: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _2031(a: Push) { _ = Push { round: any::<u32>(), sum: any::<i64>(), weight: any::<i64>() } }
fn _2032() where Push: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash {}
fn _2033() where quorate_protocols::average::Durable: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + std::hash::Hash + Durable {}
fn _2034(a: quorate_protocols::average::Write) { match a { quorate_protocols::average::Write::Took { from: a, all: b, sum: c, weight: d } => { is::<NodeId>(a); is::<(i64, i64)>(b); is::<i64>(c); is::<i64>(d) } quorate_protocols::average::Write::Began { round: a, sum: b, weight: c, given: d, degree: e, missed: f } => { is::<u32>(a); is::<i64>(b); is::<i64>(c); is::<(i64, i64)>(d); is::<i64>(e); is::<u32>(f) } } }
fn _2035() where quorate_protocols::average::Write: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2036() where quorate_protocols::average::Config: Send + Sync + Clone + std::fmt::Debug {}
fn _2037(a: &quorate_protocols::average::Config) { is::<&[i64]>(quorate_protocols::average::Config::own(a)) }
fn _2038() where Average: Send + Sync + Listed + Clone + std::fmt::Debug + PartialEq + Eq + std::hash::Hash + Protocol {}
fn _2039(a: &Setup<'_>) { is::<(Shape, Scheme)>(quorate_protocols::average::chosen(a)) }
fn _2040() where Export: Send + Sync + std::fmt::Debug {}
fn _2041(a: TraceFormat, b: Lang) { is::<Export>(Export::new(a, b)) }
fn _2042(a: &mut Export, b: &Trace, c: &Spec, d: usize, e: &mut String) { is::<bool>(Export::write(a, b, c, d, e)) }
fn _2043(a: TraceFormat) { match a { TraceFormat::Text => {} TraceFormat::Json => {} TraceFormat::Csv => {} TraceFormat::ShiViz => {} } }
fn _2044() where TraceFormat: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2045() { is::<&[(TraceFormat, &'static str, &'static str)]>(&TraceFormat::ALL) }
fn _2046(a: Wrong) { _ = Wrong { path: any::<String>(), sentence: any::<String>() } }
fn _2047() where Wrong: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + From<quorate::scenario::Refusal> + From<SpecError> + From<Unanswered> {}
fn _2048(a: &str) { is::<Result<Scenario, Wrong>>(quorate::ask::scenario(a)) }
fn _2049(a: Run) { _ = Run { cluster: any::<Box<dyn Cluster>>(), cut_short: any::<bool>() } }
fn _2050(a: &Scenario) { is::<Run>(Run::of(a)) }
fn _2051(a: &Run) { is::<String>(Run::digest(a)) }
fn _2052(a: &Run, b: Lang) { is::<_>(Run::events(a, b)) }
fn _2053(a: &Scenario, b: &str) { is::<Result<(Run, Lang), Wrong>>(quorate::ask::run(a, b)) }
fn _2054(a: &Scenario) { is::<serde_json::Value>(quorate::ask::verify(a)) }
fn _2055(a: &str) { is::<Result<serde_json::Value, Wrong>>(quorate::ask::quorum(a)) }
fn _2056(a: &str, b: &str) { is::<Result<serde_json::Value, Wrong>>(quorate::ask::check(a, b)) }
fn _2058(a: &Scenario, b: &str) { is::<Result<serde_json::Value, Wrong>>(quorate::ask::compare(a, b)) }
fn _2059(a: &str, b: &quorate::compare::Figures) { is::<serde_json::Value>(quorate::ask::figures(a, b)) }
fn _2060() { is::<&str>(quorate::cli::www::INDEX) }
fn _2061() { is::<&[(&str, &str)]>(quorate::cli::www::FILES) }
fn _2062() { is::<u8>(quorate::cli::BAD_INPUT) }
fn _2063() { is::<clap::Command>(quorate::cli::command()) }
fn _2064(a: &clap::ArgMatches) { is::<std::process::ExitCode>(quorate::cli::execute(a)) }
fn _2065(a: Bucket) { _ = Bucket { answered: any::<u32>(), refused: any::<u32>(), stale: any::<u32>(), lost: any::<u32>() } }
fn _2066() where Bucket: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2067(a: quorate::compare::Deed) { match a { quorate::compare::Deed::Answered => {} quorate::compare::Deed::Refused => {} quorate::compare::Deed::Stale => {} quorate::compare::Deed::Lost => {} } }
fn _2068() where quorate::compare::Deed: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _2069(a: Deeds) { is::<&bool>(&a.knows_lost) }
fn _2070() where Deeds: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _2071(a: &dyn Cluster) { is::<Deeds>(Deeds::of(a)) }
fn _2072(a: &Deeds, b: Time) { is::<Bucket>(Deeds::until(a, b)) }
fn _2073(a: &Deeds, b: Span, c: Time) { is::<Vec<Bucket>>(Deeds::buckets(a, b, c)) }
fn _2074(a: quorate::compare::Figures) { _ = quorate::compare::Figures { asked: any::<u32>(), answered: any::<u32>(), refused: any::<u32>(), open: any::<u32>(), stale: any::<u32>(), lost: any::<Option<u32>>(), messages: any::<u32>(), dropped: any::<u32>(), with_clients: any::<u32>(), bytes: any::<u64>(), in_a_row: any::<Option<u32>>(), median_us: any::<Option<u64>>(), p95_us: any::<Option<u64>>(), unavailable_us: any::<u64>(), violations: any::<Vec<String>>(), cut_short: any::<bool>() } }
fn _2075() where quorate::compare::Figures: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq + serde::Serialize {}
fn _2076(a: &dyn Cluster) { is::<quorate::compare::Figures>(quorate::compare::Figures::of(a)) }
fn _2077() { is::<u64>(quorate::compare::HEADER_BYTES) }
fn _2078() { is::<u64>(quorate::compare::WORD_BYTES) }
fn _2079(a: &Spec, b: u8) { is::<u64>(quorate::compare::bytes(a, b)) }
fn _2080(a: &dyn Cluster) { is::<Vec<Value>>(quorate::compare::lost_values(a)) }
fn _2081(a: quorate::compare::Row) { _ = quorate::compare::Row { entry: any::<&'static quorate_protocols::catalogue::Entry>(), scenario: any::<Scenario>(), figures: any::<Option<quorate::compare::Figures>>() } }
fn _2082() where quorate::compare::Row: Send + Sync {}
fn _2083(a: &Scenario, b: &[&'static quorate_protocols::catalogue::Entry]) { is::<Comparison>(Comparison::new(a, b)) }
fn _2084(a: &mut Comparison, b: u32) { is::<bool>(Comparison::advance(a, b)) }
fn _2085(a: &Comparison) { is::<&[quorate::compare::Row]>(Comparison::rows(a)) }
fn _2086(a: &Comparison) { is::<f64>(Comparison::part(a)) }
fn _2087() { is::<f64>(quorate::draw::AXIS) }
fn _2088(a: &Lanes, b: f64, c: bool) { is::<quorate::draw::Shape>(quorate::draw::broken(a, b, c)) }
fn _2089(a: f64) { is::<String>(quorate::draw::flag(a)) }
fn _2090() { is::<Vec<quorate::draw::Shape>>(quorate::draw::hatches()) }
fn _2091(a: &Lanes, b: NodeId, c: u8) { is::<Vec<quorate::draw::Shape>>(quorate::draw::name(a, b, c)) }
fn _2092(a: &Lanes) { is::<f64>(quorate::draw::name_size(a)) }
fn _2093(a: &WindowMark, b: &Pane) { is::<quorate::draw::Shape>(quorate::draw::pane(a, b)) }
fn _2094(a: &Pane, b: f64, c: impl Iterator<Item = &'static str>) { is::<quorate::draw::Shape>(quorate::draw::pane_label(a, b, c)) }
fn _2095(a: f64) { is::<String>(quorate::draw::sign(a)) }
fn _2096(a: &Lanes) { is::<Vec<quorate::draw::Shape>>(quorate::draw::ticks(a)) }
fn _2097() where Flights: Send + Sync + Default {}
fn _2098(a: &mut Flights, b: &[NodeMark], c: &quorate::view::Ring, d: bool) { Flights::spare(a, b, c, d) }
fn _2099(a: &mut Flights, b: &mut impl Pen, c: &quorate::view::Ring, d: &Frame, e: &Spec, f: Look) { Flights::draw(a, b, c, d, e, f) }
fn _2100(a: &Flights, b: (f64, f64)) { is::<Option<MessageName>>(Flights::at(a, b)) }
fn _2101(a: &Flights, b: MessageName) { is::<Option<(f64, f64)>>(Flights::place_of(a, b)) }
fn _2102(a: Look) { _ = Look { lang: any::<Lang>(), still: any::<bool>(), scale: any::<f64>(), chosen: any::<Option<MessageName>>(), told: any::<bool>(), holds_back: any::<bool>() } }
fn _2103() where Look: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2104(a: Bars<'static>) { _ = Bars { lanes: any::<&Lanes>(), band: any::<std::ops::Range<f64>>(), history: any::<&quorate::view::History>(), trace: any::<&Trace>(), spec: any::<&Spec>(), lang: any::<Lang>() } }
fn _2105() where Bars<'static>: Send + Sync {}
fn _2106(a: &Bars<'_>, b: &mut impl Pen, c: &mut Vec<Arrow>) { <Bars<'_>>::draw(a, b, c) }
fn _2107(a: &Lanes, b: &Mark) { is::<(f64, f64)>(quorate::draw::mark_at(a, b)) }
fn _2108(a: &NodeMark, b: Lang) { is::<quorate::draw::Shape>(quorate::draw::around(a, b)) }
fn _2109(a: &quorate::view::Ring, b: &[(NodeId, NodeId, bool)], c: &[NodeSet]) { is::<Vec<quorate::draw::Shape>>(quorate::draw::links(a, b, c)) }
fn _2110(a: &NodeMark) { is::<Vec<quorate::draw::Shape>>(quorate::draw::node(a)) }
fn _2111() where Colour: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + From<Ink> {}
fn _2112() { is::<&[&'static str]>(&Colour::NAMES) }
fn _2113() { is::<Colour>(Colour::INK_2) }
fn _2114() { is::<Colour>(Colour::INK_3) }
fn _2115() { is::<Colour>(Colour::BAD) }
fn _2116() { is::<Colour>(Colour::LINE_2) }
fn _2117() { is::<Colour>(Colour::PANEL) }
fn _2118() { is::<Colour>(Colour::DOWN) }
fn _2119() { is::<Colour>(Colour::GOOD) }
fn _2120() { is::<Colour>(Colour::ACCENT) }
const fn _2121(a: Colour) { is::<usize>(Colour::index(a)) }
fn _2122(a: Label) { _ = Label { code: any::<u8>(), text: any::<&'static str>(), ink: any::<Ink>(), scale: any::<f64>() } }
fn _2123() where Label: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2124(a: &Label, b: &mut impl Pen) { is::<(f64, f64)>(Label::size(a, b)) }
fn _2125(a: &Label, b: &mut impl Pen, c: (f64, f64)) { is::<(f64, f64)>(Label::draw(a, b, c)) }
fn _2126(a: Letters) { _ = Letters { size: any::<f64>(), colour: any::<Colour>(), centred: any::<bool>(), rimmed: any::<bool>() } }
fn _2127() where Letters: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2128(a: Line) { _ = Line { 0: any::<Colour>(), 1: any::<f64>(), 2: any::<f64>(), 3: any::<bool>() } }
fn _2129() where Line: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2130<This: Pen>(a: &mut This) { <This as Pen>::begin(a) }
fn _2131<This: Pen>(a: &mut This, b: (f64, f64)) { <This as Pen>::move_to(a, b) }
fn _2132<This: Pen>(a: &mut This, b: (f64, f64)) { <This as Pen>::line_to(a, b) }
fn _2133<This: Pen>(a: &mut This, b: (f64, f64), c: (f64, f64)) { <This as Pen>::bend_to(a, b, c) }
fn _2134<This: Pen>(a: &mut This, b: (f64, f64), c: f64, d: f64) { <This as Pen>::arc(a, b, c, d) }
fn _2135<This: Pen>(a: &mut This, b: (f64, f64), c: (f64, f64), d: f64) { <This as Pen>::tile(a, b, c, d) }
fn _2136<This: Pen>(a: &mut This, b: Colour, c: f64) { <This as Pen>::fill(a, b, c) }
fn _2137<This: Pen>(a: &mut This, b: Line) { <This as Pen>::stroke(a, b) }
fn _2138<This: Pen>(a: &mut This, b: &str, c: f64) { is::<f64>(<This as Pen>::width(a, b, c)) }
fn _2139<This: Pen>(a: &mut This, b: &str, c: (f64, f64), d: Letters) { <This as Pen>::write(a, b, c, d) }
fn _2140<This: Pen>(a: &mut This, b: f64) { <This as Pen>::fade(a, b) }
fn _2141<This: Pen>(a: &mut This, b: &Label) where This: Sized { is::<(f64, f64)>(<This as Pen>::label_size(a, b)) }
fn _2142<This: Pen>(a: &mut This, b: &Label, c: (f64, f64)) where This: Sized { is::<(f64, f64)>(<This as Pen>::label(a, b, c)) }
fn _2143() { struct This; impl Pen for This { fn begin(self: &mut This) { any() } fn move_to(self: &mut This, _: (f64, f64)) { any() } fn line_to(self: &mut This, _: (f64, f64)) { any() } fn bend_to(self: &mut This, _: (f64, f64), _: (f64, f64)) { any() } fn arc(self: &mut This, _: (f64, f64), _: f64, _: f64) { any() } fn tile(self: &mut This, _: (f64, f64), _: (f64, f64), _: f64) { any() } fn fill(self: &mut This, _: Colour, _: f64) { any() } fn stroke(self: &mut This, _: Line) { any() } fn width(self: &mut This, _: &str, _: f64) -> f64 { any() } fn write(self: &mut This, _: &str, _: (f64, f64), _: Letters) { any() } fn fade(self: &mut This, _: f64) { any() } } }
fn _2144(a: Picture) { _ = Picture { show: any::<Show>(), theme: any::<Theme>(), lang: any::<Lang>(), width: any::<f64>(), has_ground: any::<bool>() } }
fn _2145() where Picture: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2146(a: &Picture, b: &Seen<'_>) { is::<String>(Picture::draw(a, b)) }
fn _2147(a: &Picture, b: &Seen<'_>, c: quorate::view::History) { is::<String>(Picture::draw_with(a, b, c)) }
fn _2148(a: &Picture, b: &Scenario, c: &mut dyn Cluster, d: Time, e: Time) { is::<String>(Picture::film(a, b, c, d, e)) }
fn _2149(a: Seen<'static>) { _ = Seen { scenario: any::<&Scenario>(), run: any::<&dyn Cluster>(), frame: any::<&Frame>(), stop: any::<Option<Stop>>(), won: any::<Option<TallyRing>>() } }
fn _2150(a: Show) { match a { Show::Watch => {} Show::Stage => {} Show::Lanes => {} Show::Both => {} } }
fn _2151() where Show: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2152(a: quorate::draw::Shape) { _ = quorate::draw::Shape { tag: any::<&'static str>(), class: any::<String>(), attributes: any::<Vec<(&'static str, String)>>(), text: any::<String>(), inside: any::<Vec<quorate::draw::Shape>>() } }
fn _2153() where quorate::draw::Shape: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2154(a: &'static str, b: impl Into<String>) { is::<quorate::draw::Shape>(quorate::draw::Shape::new(a, b)) }
fn _2155(a: impl Into<String>, b: Vec<quorate::draw::Shape>) { is::<quorate::draw::Shape>(quorate::draw::Shape::group(a, b)) }
fn _2156(a: impl Into<String>, b: String) { is::<quorate::draw::Shape>(quorate::draw::Shape::path(a, b)) }
fn _2157(a: impl Into<String>, b: (f64, f64), c: f64) { is::<quorate::draw::Shape>(quorate::draw::Shape::circle(a, b, c)) }
fn _2158(a: impl Into<String>, b: (f64, f64), c: impl Into<String>) { is::<quorate::draw::Shape>(quorate::draw::Shape::words(a, b, c)) }
fn _2159(a: quorate::draw::Shape, b: &'static str, c: impl Into<String>) { is::<quorate::draw::Shape>(quorate::draw::Shape::with(a, b, c)) }
fn _2160<const N: usize>(a: quorate::draw::Shape, b: [(&'static str, f64); N]) { is::<quorate::draw::Shape>(quorate::draw::Shape::at::<N>(a, b)) }
fn _2161(a: f64) { is::<String>(quorate::draw::round(a)) }
fn _2162(a: Theme) { match a { Theme::Light => {} Theme::Dark => {} Theme::Auto => {} } }
fn _2163() where Theme: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2164() where Reader: Send + Sync + Default {}
fn _2165(a: &mut Reader, b: &[u8]) { is::<Result<(), BadHistory>>(Reader::feed(a, b)) }
fn _2166(a: Reader) { is::<Result<Scenario, BadHistory>>(Reader::finish(a)) }
fn _2167(a: &str) { is::<bool>(quorate::history::recording::is_recording(a)) }
fn _2168(a: &[u8]) { is::<Result<Scenario, BadHistory>>(quorate::history::recording::read(a)) }
fn _2169(a: BadHistory) { _ = BadHistory { line: any::<Option<u32>>(), why: any::<Words>() } }
fn _2170() where BadHistory: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error {}
fn _2171(a: &BadHistory, b: Lang) { is::<String>(BadHistory::sentence(a, b)) }
fn _2172(a: &[Operation], b: Model) { is::<String>(quorate::history::to_jsonl(a, b)) }
fn _2173() { is::<usize>(quorate::history::OPERATIONS_MAX) }
fn _2174() { is::<usize>(quorate::history::BYTES_MAX) }
fn _2175(a: Format) { match a { Format::Etcd => {} Format::Knossos => {} Format::Jsonl => {} } }
fn _2176() where Format: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2177() { is::<&[Format]>(&Format::ALL) }
const fn _2178(a: Format) { is::<&'static str>(Format::name(a)) }
fn _2179(a: &str) { is::<Option<Format>>(Format::named(a)) }
fn _2180(a: &str) { is::<Option<Format>>(Format::sniff(a)) }
fn _2181(a: quorate::history::History) { is::<&Format>(&a.format); is::<&Object>(&a.object); is::<&Vec<Call>>(&a.calls); is::<&Vec<(u32, Option<u32>)>>(&a.lines) }
fn _2182() where quorate::history::History: Send + Sync + Clone + std::fmt::Debug + Names {}
fn _2183(a: &quorate::history::History, b: Budget) { is::<Checked>(quorate::history::History::check(a, b)) }
fn _2184(a: &quorate::history::History, b: Budget) { is::<Checking>(quorate::history::History::checking(a, b)) }
fn _2185(a: &quorate::history::History, b: &Checked, c: Lang) { is::<Option<String>>(quorate::history::History::sentence(a, b, c)) }
fn _2186(a: &[u8], b: Option<Format>, c: Option<Model>) { is::<Result<quorate::history::History, BadHistory>>(quorate::history::read(a, b, c)) }
fn _2187(a: Beside) { _ = Beside { entry: any::<&'static quorate_protocols::catalogue::Entry>(), thresholds: any::<Vec<u32>>(), quorums: any::<Option<quorate::scenario::Quorums>>(), settings: any::<Settings>(), timers_by_hand: any::<bool>(), changes: any::<Vec<Change>>(), interventions: any::<Vec<Intervention>>(), claims: any::<Vec<Claim>>(), fork: any::<Option<Fork>>() } }
fn _2188() where Beside: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2189(a: Fork) { _ = Fork { name: any::<String>(), weights: any::<Vec<u8>>(), faults: any::<Vec<Planned>>() } }
fn _2190() where Fork: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2191() where Census: Send + Sync + std::fmt::Debug {}
fn _2192(a: &[Claim], b: &dyn Cluster) { is::<Census>(Census::new(a, b)) }
fn _2193(a: &[Claim], b: &dyn Cluster) { is::<Census>(Census::of(a, b)) }
fn _2194(a: &mut Census, b: &dyn Cluster) { is::<bool>(Census::advance(a, b)) }
fn _2195(a: Bound) { match a { Bound::Least { 0: a } => { is::<u32>(a) } Bound::Most { 0: a } => { is::<Option<u32>>(a) } Bound::From { 0: a } => { is::<Time>(a) } Bound::By { 0: a } => { is::<Option<Time>>(a) } } }
fn _2196() where Bound: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2197(a: Claim) { _ = Claim { what: any::<What>(), from: any::<Time>(), by: any::<Option<Time>>(), at_least: any::<u32>(), at_most: any::<Option<u32>>() } }
fn _2198() where Claim: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2199() { is::<Claim>(Claim::CLEAN) }
const fn _2200(a: What) { is::<Claim>(Claim::once(a)) }
fn _2201(a: &str, b: &Scenario) { is::<Result<Claim, quorate::scenario::Refusal>>(Claim::from_json(a, b)) }
fn _2202(a: &Claim, b: &Scenario) { is::<String>(Claim::to_json(a, b)) }
fn _2203(a: &quorate_protocols::catalogue::Entry, b: Time) { is::<Vec<Claim>>(Claim::examples(a, b)) }
fn _2204(a: Claim, b: Bound) { is::<Claim>(Claim::within(a, b)) }
fn _2206(a: &Claim, b: &Census, c: &dyn Cluster) { is::<Option<u32>>(Claim::exceeded(a, b, c)) }
fn _2207(a: &Claim, b: &dyn Cluster, c: u32) { is::<Option<(Time, u32)>>(Claim::true_from(a, b, c)) }
fn _2208(a: &Claim, b: &Census, c: &dyn Cluster) { is::<Option<Time>>(Claim::next_true(a, b, c)) }
fn _2209(a: &Claim, b: &dyn Cluster) { is::<quorate::scenario::Kept>(Claim::check(a, b)) }
fn _2210(a: &Claim, b: &Census, c: &dyn Cluster) { is::<quorate::scenario::Kept>(Claim::check_by(a, b, c)) }
fn _2211(a: &Claim, b: &Census, c: &dyn Cluster) { is::<bool>(Claim::is_true(a, b, c)) }
fn _2212(a: &Claim, b: &Census, c: &dyn Cluster) { is::<Option<Words>>(Claim::obstacle(a, b, c)) }
fn _2213(a: &Claim, b: &Spec) { is::<Words>(Claim::text(a, b)) }
fn _2214(a: Faults) { match a { Faults::Nth { 0: a } => { is::<u32>(a) } Faults::Kind { 0: a } => { is::<&'static str>(a) } Faults::Any => {} } }
fn _2215() where Faults: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2216(a: What) { match a { What::Violated { 0: a } => { is::<Option<&'static PropertyWord>>(a) } What::Stuck { 0: a } => { is::<Option<&'static PropertyWord>>(a) } What::Reached { 0: a } => { is::<&'static PropertyWord>(a) } What::Role { role: a, node: b } => { is::<u8>(a); is::<Option<NodeId>>(b) } What::Rule { rule: a, node: b } => { is::<u8>(a); is::<Option<NodeId>>(b) } What::Decided { at: a, value: b } => { is::<Where>(a); is::<Option<Value>>(b) } What::Fault { which: a, node: b } => { is::<Faults>(a); is::<Option<NodeId>>(b) } What::Hand { 0: a } => { is::<Option<&'static str>>(a) } What::Answered { client: a, node: b } => { is::<Option<ClientId>>(a); is::<Option<NodeId>>(b) } } }
fn _2217() where What: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2218(a: What, b: usize) { is::<Vec<What>>(What::places(a, b)) }
const fn _2219(a: What) { is::<Option<NodeId>>(What::node(a)) }
fn _2220(a: Where) { match a { Where::Anywhere => {} Where::Everywhere => {} Where::Node { 0: a } => { is::<NodeId>(a) } } }
fn _2221() where Where: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2222() { is::<usize>(quorate::scenario::NODES_USUAL) }
fn _2223() { is::<&[&str]>(&quorate::scenario::OF_RUN) }
fn _2224() { quorate::scenario::fill() }
fn _2225(a: &str) { is::<Result<Scenario, quorate::scenario::Refusal>>(quorate::scenario::from_json(a)) }
fn _2226(a: &Scenario) { is::<String>(quorate::scenario::to_json(a)) }
fn _2227(a: &Scenario) { is::<String>(quorate::scenario::to_json_pretty(a)) }
fn _2228(a: quorate::scenario::Found) { match a { quorate::scenario::Found::Nothing => {} quorate::scenario::Found::UnknownField => {} quorate::scenario::Found::Value { 0: a } => { is::<Words>(a) } } }
fn _2229() where quorate::scenario::Found: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2230(a: quorate::scenario::Refusal) { _ = quorate::scenario::Refusal { path: any::<String>(), expected: any::<Words>(), found: any::<quorate::scenario::Found>() } }
fn _2231() where quorate::scenario::Refusal: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + std::fmt::Display + std::error::Error {}
fn _2232(a: &quorate::scenario::Refusal, b: Lang) { is::<String>(quorate::scenario::Refusal::sentence(a, b)) }
fn _2233(a: &str) { is::<Option<&'static Scenario>>(quorate::scenario::find(a)) }
fn _2234() { is::<&'static [(&'static str, Scenario)]>(quorate::scenario::gallery()) }
fn _2235(a: &str) { is::<Option<Scenario>>(quorate::scenario::read(a)) }
fn _2236() { is::<bool>(quorate::scenario::read_ahead()) }
fn _2237(a: usize) { is::<quorate::scenario::Refusal>(quorate::scenario::too_large(a)) }
fn _2238() { is::<usize>(quorate::scenario::LINK_MAX) }
fn _2239(a: &str) { is::<Result<Option<(Scenario, Option<Time>)>, quorate::scenario::Refusal>>(quorate::scenario::from_address(a)) }
fn _2240(a: &str) { is::<Result<Option<(Scenario, Option<Time>)>, quorate::scenario::Refusal>>(quorate::scenario::from_link(a)) }
fn _2241(a: &str) { is::<Option<Scenario>>(quorate::scenario::lesson_of(a)) }
fn _2242(a: &str, b: usize) { is::<String>(quorate::scenario::of_goal(a, b)) }
fn _2243(a: Option<Time>) { is::<String>(quorate::scenario::of_moment(a)) }
fn _2244(a: &Scenario, b: Option<Time>) { is::<String>(quorate::scenario::to_link(a, b)) }
fn _2245(a: quorate::scenario::Path) { match a { quorate::scenario::Path::Start => {} quorate::scenario::Path::Break => {} quorate::scenario::Path::Famous => {} } }
fn _2246() where quorate::scenario::Path: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2247() { is::<&[quorate::scenario::Path]>(&quorate::scenario::Path::ALL) }
fn _2248(a: quorate::scenario::Path) { is::<Vec<&'static Scenario>>(quorate::scenario::Path::scenarios(a)) }
fn _2249() { is::<&[&str]>(&quorate::scenario::PUBLISHED) }
fn _2250(a: quorate::scenario::Quorums) { match a { quorate::scenario::Quorums::System { 0: a } => { is::<quorate_lab::quorum::System>(a) } quorate::scenario::Quorums::Rules { 0: a } => { is::<Vec<(&'static str, Expr)>>(a) } } }
fn _2251() where quorate::scenario::Quorums: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2252(a: quorate::scenario::Quorums, b: &'static Spec) { is::<Option<quorate::scenario::Quorums>>(quorate::scenario::Quorums::under(a, b)) }
fn _2253(a: &Scenario, b: usize, c: &str) { is::<Result<Option<quorate::scenario::Quorums>, quorate::scenario::Refusal>>(quorate::scenario::Quorums::with_rule(a, b, c)) }
fn _2254(a: &quorate::scenario::Quorums, b: &Spec) { is::<Vec<Option<Expr>>>(quorate::scenario::Quorums::of_phases(a, b)) }
fn _2255(a: Legend) { _ = Legend { nodes: any::<Vec<String>>(), clients: any::<Texts>(), keys: any::<Texts>(), values: any::<Texts>() } }
fn _2256() where Legend: Send + Sync + std::fmt::Debug {}
fn _2257(a: Recording) { is::<&Legend>(&a.legend) }
fn _2258() where Recording: Send + Sync + PartialEq + std::fmt::Debug {}
fn _2259(a: quorate::scenario::Checked) { _ = quorate::scenario::Checked { beat: any::<Option<usize>>(), trouble: any::<Option<Trouble>>(), kept: any::<quorate::scenario::Kept>() } }
fn _2260() where quorate::scenario::Checked: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2262() where quorate::scenario::Kept: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2263(a: &Scenario, b: &dyn Cluster) { is::<Review>(Review::new(a, b)) }
fn _2264(a: &Scenario) { is::<Option<(Review, Box<dyn Cluster>)>>(Review::quick(a)) }
fn _2265(a: &mut Review, b: &Scenario, c: &dyn Cluster) { is::<bool>(Review::advance(a, b, c)) }
fn _2266(a: &Review, b: &Scenario, c: &dyn Cluster) { is::<Vec<quorate::scenario::Checked>>(Review::checked(a, b, c)) }
fn _2267(a: &Review, b: &Scenario, c: &dyn Cluster) { is::<Option<Words>>(Review::untrue(a, b, c)) }
fn _2269() where Trouble: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2270(a: &Scenario, b: &dyn Cluster) { is::<Vec<quorate::scenario::Checked>>(quorate::scenario::check_story(a, b)) }
fn _2271(a: &Scenario, b: &Scenario) { is::<Vec<bool>>(quorate::scenario::graded(a, b)) }
fn _2272(a: &dyn Cluster) { is::<bool>(quorate::scenario::is_short(a)) }
fn _2273(a: &Scenario) { is::<Vec<quorate::scenario::Kept>>(quorate::scenario::replay(a)) }
fn _2274() { is::<String>(quorate::scenario::schema()) }
fn _2275(a: quorate::scenario::Measure) { match a { quorate::scenario::Measure::Shortest => {} quorate::scenario::Measure::Mean => {} quorate::scenario::Measure::Longest => {} quorate::scenario::Measure::Within { 0: a } => { is::<u32>(a) } quorate::scenario::Measure::By { 0: a } => { is::<u32>(a) } quorate::scenario::Measure::Read { 0: a } => { is::<u32>(a) } quorate::scenario::Measure::Write { 0: a } => { is::<u32>(a) } quorate::scenario::Measure::Fresh => {} quorate::scenario::Measure::Messages => {} quorate::scenario::Measure::Disk => {} } }
fn _2276() where quorate::scenario::Measure: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + std::fmt::Display {}
fn _2277(a: &str) { is::<Option<quorate::scenario::Measure>>(quorate::scenario::Measure::parse(a)) }
const fn _2278(a: quorate::scenario::Measure) { is::<bool>(quorate::scenario::Measure::is_share(a)) }
fn _2279(a: Series) { _ = Series { vary: any::<serde_json::Map<String, serde_json::Value>>(), cases: any::<Vec<serde_json::Map<String, serde_json::Value>>>(), draw: any::<serde_json::Map<String, serde_json::Value>>(), seeds: any::<u64>(), from: any::<Option<Claim>>(), to: any::<Option<Claim>>(), uncounted: any::<Vec<&'static str>>(), published: any::<Vec<Vec<(quorate::scenario::Measure, f64)>>>() } }
fn _2280() where Series: Send + Sync + Clone + std::fmt::Debug + PartialEq + Default {}
fn _2283() where Beat: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2284(a: &Beat) { is::<bool>(Beat::is_draft(a)) }
fn _2285(a: &str, b: &Scenario) { is::<Result<Beat, quorate::scenario::Refusal>>(Beat::from_json(a, b)) }
fn _2286(a: &Beat, b: &Scenario) { is::<String>(Beat::to_json(a, b)) }
fn _2287(a: &Scenario, b: &dyn Cluster) { is::<Beat>(Beat::at(a, b)) }
fn _2288(a: Cue) { _ = Cue { when: any::<Claim>(), before: any::<bool>() } }
fn _2289() where Cue: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2290(a: &Cue, b: &dyn Cluster, c: quorate::scenario::Told) { is::<Words>(Cue::text(a, b, c)) }
fn _2291(a: Goal) { _ = Goal { claims: any::<Vec<Claim>>(), grade: any::<u8>(), hint: any::<Words>(), secret: any::<bool>(), solution: any::<Solution>() } }
fn _2292() where Goal: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2293(a: &Goal, b: &dyn Cluster) { is::<bool>(Goal::is_reached(a, b)) }
fn _2294(a: Question) { _ = Question { answers: any::<Vec<(Words, bool)>>(), then: any::<Words>() } }
fn _2295() where Question: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2296(a: &Question) { is::<&Words>(Question::right(a)) }
fn _2297() where Solution: Send + Sync + Clone + std::fmt::Debug + PartialEq + Default {}
fn _2298(a: &Scenario, b: &Scenario) { is::<Option<Solution>>(Solution::between(a, b)) }
fn _2299(a: &str) { is::<Solution>(Solution::untouched(a)) }
fn _2300(a: &Solution) { is::<bool>(Solution::is_recorded(a)) }
fn _2301(a: Solution, b: &Solution) { is::<Solution>(Solution::allowing_all_of(a, b)) }
fn _2302(a: Solution, b: &'static str, c: bool, d: &Scenario) { is::<Solution>(Solution::allowing(a, b, c, d)) }
fn _2303(a: &Solution, b: &Scenario) { is::<Vec<&'static str>>(Solution::needed(a, b)) }
fn _2304(a: &Solution) { is::<_>(Solution::fields(a)) }
fn _2305(a: Task) { match a { Task::Listen => {} Task::Answer { 0: a } => { is::<Question>(a) } Task::Reach { 0: a } => { is::<Goal>(a) } } }
fn _2306() where Task: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2307(a: quorate::scenario::Told) { _ = quorate::scenario::Told { at: any::<Time>(), event: any::<u32>() } }
fn _2308() where quorate::scenario::Told: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2309(a: &[Beat], b: Time, c: &dyn Cluster) { is::<Vec<Option<quorate::scenario::Told>>>(quorate::scenario::told(a, b, c)) }
fn _2310(a: Words) { _ = Words { en: any::<String>(), zh: any::<String>() } }
fn _2311() where Words: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + Default + serde::Serialize + Said + From<Text> {}
fn _2312(a: impl FnMut(Lang) -> String) { is::<Words>(Words::each(a)) }
const fn _2313(a: &Words, b: Lang) { is::<&String>(Words::own(a, b)) }
const fn _2314(a: &mut Words, b: Lang) { is::<&mut String>(Words::own_mut(a, b)) }
fn _2315(a: impl Into<String>, b: impl Into<String>) { is::<Words>(Words::new(a, b)) }
fn _2316(a: &Text, b: &[(&str, &dyn Said)]) { is::<Words>(Words::with(a, b)) }
fn _2317(a: Lang, b: impl Into<String>) { is::<Words>(Words::only(a, b)) }
fn _2318(a: &Words, b: Lang) { is::<&str>(Words::get(a, b)) }
fn _2319(a: Planned) { _ = Planned { fault: any::<Fault>(), enabled: any::<bool>() } }
fn _2320() where Planned: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2321(a: Scenario) { is::<&String>(&a.id); is::<&Words>(&a.title); is::<&Words>(&a.text); is::<&&'static quorate_protocols::catalogue::Entry>(&a.entry); is::<&Vec<u8>>(&a.weights); is::<&Vec<u32>>(&a.thresholds); is::<&Option<quorate::scenario::Quorums>>(&a.quorums); is::<&Settings>(&a.settings); is::<&u64>(&a.seed); is::<&Span>(&a.duration); is::<&Time>(&a.start); is::<&Network>(&a.network); is::<&Delay>(&a.disk); is::<&Vec<Clock>>(&a.clocks); is::<&Vec<Vec<Term>>>(&a.logs); is::<&bool>(&a.timers_by_hand); is::<&Vec<ClientPlan>>(&a.clients); is::<&Vec<Planned>>(&a.faults); is::<&Vec<Change>>(&a.changes); is::<&Vec<Intervention>>(&a.interventions); is::<&Vec<Claim>>(&a.claims); is::<&Option<Box<Beside>>>(&a.beside); is::<&Vec<Beat>>(&a.story); is::<&Option<Box<Series>>>(&a.sweep); is::<&String>(&a.next); is::<&Option<std::sync::Arc<Recording>>>(&a.recording) }
fn _2322() where Scenario: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2323(a: &Scenario, b: &'static quorate_protocols::catalogue::Entry) { is::<Scenario>(Scenario::under(a, b)) }
fn _2324(a: &Scenario, b: &'static quorate_protocols::catalogue::Entry) { is::<Scenario>(Scenario::with_beside(a, b)) }
fn _2325(a: &Scenario) { is::<Scenario>(Scenario::forked(a)) }
fn _2326(a: &Scenario) { is::<Option<&Fork>>(Scenario::fork(a)) }
fn _2327(a: &Scenario) { is::<Option<Scenario>>(Scenario::swapped(a)) }
fn _2328(a: &Scenario) { is::<Scenario>(Scenario::alone(a)) }
fn _2329(a: &Scenario) { is::<Option<Scenario>>(Scenario::leads_to(a)) }
fn _2330(a: &Scenario, b: &str) { is::<bool>(Scenario::is_about(a, b)) }
fn _2331(a: &Scenario) { is::<NodeSet>(Scenario::deciding(a)) }
fn _2332(a: &Scenario) { is::<Option<Words>>(Scenario::no_quorums(a)) }
fn _2335(a: Scenario, b: &Scenario) { is::<Scenario>(Scenario::named_after(a, b)) }
fn _2336(a: &Scenario, b: &Scenario) { is::<Option<&'static str>>(Scenario::fixed_for_all(a, b)) }
fn _2337(a: &Scenario, b: &Census, c: &dyn Cluster, d: Time) { is::<Vec<Claim>>(Scenario::open_claims(a, b, c, d)) }
fn _2338(a: &Scenario, b: Time) { is::<Vec<Claim>>(Scenario::goal_claims(a, b)) }
fn _2339(a: &Scenario, b: &Goal) { is::<Option<Scenario>>(Scenario::solved(a, b)) }
fn _2340(a: &Scenario) { is::<Scenario>(Scenario::untold(a)) }
fn _2342(a: &Scenario) { is::<_>(Scenario::goals(a)) }
fn _2343(a: &Scenario, b: &Goal, c: &Scenario) { is::<Option<&'static str>>(Scenario::fixed(a, b, c)) }
fn _2344(a: &Scenario, b: &[&str], c: &Scenario) { is::<Option<&'static str>>(Scenario::changed_beside(a, b, c)) }
fn _2345(a: &Scenario) { is::<bool>(Scenario::has_numbers(a)) }
fn _2346(a: &Scenario) { is::<Scenario>(Scenario::named(a)) }
fn _2347(a: &Scenario, b: &Trace) { is::<Scenario>(Scenario::with_names(a, b)) }
fn _2348(a: &Scenario, b: &Trace) { is::<Journeys>(Scenario::journeys(a, b)) }
fn _2349(a: &Scenario, b: &Trace, c: &Journeys) { is::<Vec<Option<Time>>>(Scenario::hits_of(a, b, c)) }
fn _2350(a: &'static quorate_protocols::catalogue::Entry, b: usize) { is::<Scenario>(Scenario::plain(a, b)) }
fn _2351(a: &Scenario) { is::<&'static Spec>(Scenario::spec(a)) }
fn _2352(a: &Scenario) { is::<_>(Scenario::nodes(a)) }
fn _2353(a: &Scenario) { is::<Rule>(Scenario::rule(a)) }
fn _2354(a: &Scenario) { is::<Rule>(Scenario::votes(a)) }
fn _2355(a: &Scenario) { is::<Plan>(Scenario::plan(a)) }
fn _2356(a: &Scenario, b: &str) { is::<bool>(Scenario::promises(a, b)) }
fn _2357(a: &Scenario) { is::<Vec<Rule>>(Scenario::rules(a)) }
fn _2358(a: &Scenario) { is::<Box<dyn Cluster>>(Scenario::run(a)) }
fn _2359(a: &Scenario, b: &dyn Cluster) { is::<Vec<Figure>>(Scenario::figures(a, b)) }
fn _2360() { is::<usize>(quorate::scenario::DOCUMENT_MAX) }
fn _2361() { is::<usize>(quorate::scenario::NODES_MIN) }
fn _2362() { is::<usize>(quorate::scenario::LOG_MAX) }
fn _2363() { is::<u32>(quorate::scenario::TERM_MAX) }
fn _2364() { is::<usize>(quorate::scenario::ID_MAX) }
fn _2365() { is::<usize>(quorate::scenario::TITLE_MAX) }
fn _2366() { is::<usize>(quorate::scenario::TEXT_MAX) }
fn _2367() { is::<Span>(quorate::scenario::DURATION_LEAST) }
fn _2368() { is::<Span>(quorate::scenario::DURATION_MAX) }
fn _2369() { is::<usize>(quorate::scenario::FAULTS_MAX) }
fn _2370() { is::<Span>(quorate::scenario::UNTIL_MAX) }
fn _2371() { is::<usize>(quorate::scenario::CHANGES_MAX) }
fn _2372() { is::<usize>(quorate::scenario::INTERVENTIONS_MAX) }
fn _2373() { is::<usize>(quorate::scenario::CLAIMS_MAX) }
fn _2374() { is::<usize>(quorate::scenario::VALUES_MAX) }
fn _2375() { is::<usize>(quorate::scenario::PATHS_MAX) }
fn _2376() { is::<usize>(quorate::scenario::PATH_MAX) }
fn _2377() { is::<usize>(quorate::scenario::FIGURES_MAX) }
fn _2378() { is::<u32>(quorate::scenario::SEEDS_MAX) }
fn _2379() { is::<usize>(quorate::scenario::PUBLISHED_MAX) }
fn _2380() { is::<usize>(quorate::scenario::BEATS_MAX) }
fn _2381() { is::<usize>(quorate::scenario::GOALS_MAX) }
fn _2382() { is::<usize>(quorate::scenario::SOLVED_MAX) }
fn _2383() { is::<usize>(quorate::scenario::SAY_MAX) }
fn _2384() { is::<usize>(quorate::scenario::TOLD_MAX) }
fn _2385() { is::<usize>(quorate::scenario::ANSWERS_MAX) }
fn _2386() { is::<u8>(quorate::scenario::GRADE_MAX) }
fn _2387() { is::<Span>(quorate::scenario::OFFSET_MAX) }
fn _2388() { is::<i64>(quorate::scenario::JUMP_MAX) }
fn _2389() { is::<i64>(quorate::scenario::DRIFT_MAX) }
fn _2390() { is::<usize>(quorate::scenario::CLIENTS_MAX) }
fn _2391() { is::<u32>(quorate::scenario::LIMIT_MAX) }
fn _2392() { is::<u16>(quorate::scenario::WINDOW_MAX) }
fn _2393() { is::<u8>(quorate::scenario::KEYS_MAX) }
fn _2394() { is::<Span>(quorate::scenario::EVERY_LEAST) }
fn _2395() { is::<Span>(quorate::scenario::RETRY_LEAST) }
fn _2396() { is::<usize>(quorate::scenario::EMPIRICAL_MAX) }
fn _2397() { is::<usize>(quorate::scenario::MIXED_MAX) }
fn _2398() { is::<f64>(quorate::scenario::SIGMA_MAX) }
fn _2399() { is::<f64>(quorate::scenario::ALPHA_LEAST) }
fn _2400() { is::<f64>(quorate::scenario::ALPHA_MAX) }
fn _2401(a: &Scenario) { is::<String>(quorate::search::as_test(a)) }
fn _2402() where Coverage: Send + Sync + Clone + std::fmt::Debug {}
fn _2403(a: &Coverage) { is::<usize>(Coverage::rules(a)) }
fn _2404(a: &Coverage) { is::<usize>(Coverage::fired(a)) }
fn _2405(a: &Coverage) { is::<_>(Coverage::never(a)) }
fn _2406(a: &Scenario, b: Options) { is::<Finder>(Finder::new(a, b)) }
fn _2407(a: &mut Finder, b: u32) { is::<Search>(Finder::advance(a, b)) }
const fn _2408(a: &Finder) { is::<u64>(Finder::tried(a)) }
const fn _2409(a: &Finder) { is::<u64>(Finder::undecided(a)) }
const fn _2410(a: &Finder) { is::<u64>(Finder::cut_short(a)) }
const fn _2411(a: &Finder) { is::<&Coverage>(Finder::coverage(a)) }
fn _2412(a: &Finder) { is::<&[&'static str]>(Finder::broken(a)) }
const fn _2413(a: &Finder) { is::<Option<&quorate::search::Found>>(Finder::found(a)) }
fn _2414(a: quorate::search::Found) { _ = quorate::search::Found { schedule: any::<u64>(), scenario: any::<Scenario>(), violation: any::<Violation>() } }
fn _2415() where quorate::search::Found: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2416(a: &quorate::search::Found) { is::<quorate::search::Found>(quorate::search::Found::retold(a)) }
fn _2417(a: &quorate::search::Found, b: Lang) { is::<String>(quorate::search::Found::sentence(a, b)) }
fn _2418(a: Options) { _ = Options { seed: any::<u64>(), shard: any::<quorate::search::Shard>(), schedules: any::<Option<u64>>(), property: any::<Option<&'static str>>(), promised_only: any::<bool>() } }
fn _2419() where Options: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _2420(a: Search) { match a { Search::Running => {} Search::Found => {} Search::Exhausted => {} } }
fn _2421() where Search: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2422() where quorate::search::Shard: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2423() { is::<quorate::search::Shard>(quorate::search::Shard::WHOLE) }
fn _2424() { is::<u64>(quorate::search::Shard::MOST) }
const fn _2425(a: u64, b: u64) { is::<Option<quorate::search::Shard>>(quorate::search::Shard::new(a, b)) }
const fn _2426(a: quorate::search::Shard, b: u64) { is::<u64>(quorate::search::Shard::schedule(a, b)) }
fn _2427() where Schedules: Send + Clone {}
fn _2428(a: &Scenario, b: u64) { is::<Schedules>(Schedules::new(a, b)) }
fn _2429(a: &Schedules, b: u64) { is::<Scenario>(Schedules::nth(a, b)) }
fn _2430(a: &quorate::search::Found) { is::<Shrinker>(Shrinker::new(a)) }
fn _2431(a: &mut Shrinker, b: u32) { is::<bool>(Shrinker::advance(a, b)) }
const fn _2432(a: &Shrinker) { is::<u32>(Shrinker::tries(a)) }
fn _2433(a: &Shrinker) { is::<Option<Shrunk>>(Shrinker::shrunk(a)) }
fn _2434(a: Shrunk) { _ = Shrunk { scenario: any::<Scenario>(), violation: any::<Violation>(), interesting: any::<u32>(), tries: any::<u32>() } }
fn _2435() where Shrunk: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2436(a: &dyn Cluster, b: u32) { is::<u32>(quorate::search::interesting(a, b)) }
fn _2437(a: Odd) { match a { Odd::Long => {} Odd::Thrice => {} Odd::Holds { property: a } => { is::<&'static str>(a) } } }
fn _2438() where Odd: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2439(a: &Odd, b: Lang) { is::<String>(Odd::sentence(a, b)) }
fn _2440(a: &Scenario, b: Bounds, c: Limits) { is::<Explorer>(quorate::search::explorer(a, b, c)) }
fn _2441(a: &mut Explorer, b: &Scenario) { is::<Option<Result<Scenario, Odd>>>(quorate::search::shortest(a, b)) }
fn _2442(a: &mut Explorer, b: u32, c: &Scenario) { is::<Option<Result<Scenario, Odd>>>(quorate::search::way_to(a, b, c)) }
fn _2443(a: quorate::session::Action) { match a { quorate::session::Action::Toggle => {} quorate::session::Action::Play => {} quorate::session::Action::Pause => {} quorate::session::Action::Step { 0: a } => { is::<i32>(a) } quorate::session::Action::Jump { 0: a } => { is::<i32>(a) } quorate::session::Action::Seek { 0: a } => { is::<Time>(a) } quorate::session::Action::SeekPast { 0: a } => { is::<Time>(a) } quorate::session::Action::SeekRecord { 0: a } => { is::<usize>(a) } quorate::session::Action::SetSpeed { 0: a } => { is::<Speed>(a) } quorate::session::Action::Edit { 0: a, 1: b } => { is::<Edit>(a); is::<Option<u32>>(b) } quorate::session::Action::Undo => {} quorate::session::Action::Redo => {} quorate::session::Action::Open { 0: a, 1: b } => { is::<Box<Scenario>>(a); is::<Option<Time>>(b) } quorate::session::Action::MadeFrom { 0: a } => { is::<Box<Scenario>>(a) } quorate::session::Action::Check => {} quorate::session::Action::Revert => {} quorate::session::Action::Tell { 0: a } => { is::<i32>(a) } quorate::session::Action::Replay => {} quorate::session::Action::LeaveGoal => {} quorate::session::Action::Answer { 0: a } => { is::<usize>(a) } quorate::session::Action::Try { 0: a } => { is::<usize>(a) } quorate::session::Action::Solve => {} quorate::session::Action::Write { 0: a } => { is::<bool>(a) } quorate::session::Action::Record { 0: a } => { is::<usize>(a) } quorate::session::Action::RecordOn { 0: a } => { is::<usize>(a) } quorate::session::Action::KeepSolution { 0: a } => { is::<bool>(a) } quorate::session::Action::Retell => {} quorate::session::Action::Read { 0: a } => { is::<quorate::tell::Reader>(a) } quorate::session::Action::Select { 0: a } => { is::<Selection>(a) } quorate::session::Action::Ask { 0: a } => { is::<Topic>(a) } quorate::session::Action::Look { 0: a } => { is::<Side>(a) } } }
fn _2444() where quorate::session::Action: Send + Sync + Clone + std::fmt::Debug {}
fn _2445(a: quorate::session::Step) { match a { quorate::session::Step::Say => {} quorate::session::Step::Ask => {} quorate::session::Step::Reach => {} } }
fn _2446() where quorate::session::Step: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2447(a: Scenario, b: Option<Time>, c: quorate::session::Clock) { is::<Starting>(Starting::new(a, b, c)) }
fn _2448(a: &mut Starting) { is::<bool>(Starting::advance(a)) }
fn _2449(a: Starting) { is::<Session>(Starting::finish(a)) }
fn _2451() where Edit: Send + Sync + Clone + std::fmt::Debug {}
fn _2452() { is::<Span>(Edit::WINDOW) }
fn _2453(a: &Edit, b: &Scenario) { is::<bool>(Edit::is_possible(a, b)) }
fn _2454(a: Touch) { match a { Touch::Drop => {} Touch::Deliver => {} Touch::Hold => {} Touch::Release => {} Touch::Delay { 0: a } => { is::<Span>(a) } Touch::Duplicate { 0: a } => { is::<Span>(a) } } }
fn _2455() where Touch: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2456() { is::<Span>(Touch::BY) }
const fn _2457(a: &Lab) { is::<&std::rc::Rc<Scenario>>(Lab::scenario(a)) }
fn _2458(a: &Lab) { is::<&dyn Cluster>(Lab::run(a)) }
const fn _2459(a: &Lab) { is::<&Frame>(Lab::frame(a)) }
fn _2460(a: Side) { match a { Side::First => {} Side::Second => {} } }
fn _2461() where Side: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _2462(a: quorate::session::Answer) { match a { quorate::session::Answer::Given { 0: a } => { is::<usize>(a) } quorate::session::Answer::Shown => {} } }
fn _2463() where quorate::session::Answer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2464(a: Telling) { _ = Telling { stop: any::<Stop>(), caption: any::<Caption>(), ask: any::<Option<Question>>(), answer: any::<Option<quorate::session::Answer>>(), show: any::<NodeSet>(), won: any::<Option<TallyRing>>(), place: any::<usize>(), stops: any::<usize>(), is_goal: any::<bool>() } }
fn _2465() where Telling: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2466(a: Trial) { _ = Trial { id: any::<String>(), say: any::<(Words, Words)>(), beat: any::<usize>(), claims: any::<Vec<bool>>(), obstacle: any::<Option<Words>>(), is_shown: any::<bool>(), is_last: any::<bool>(), number: any::<(usize, usize)>() } }
fn _2467() where Trial: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2468(a: &Trial) { is::<bool>(Trial::is_reached(a)) }
fn _2469(a: Playback) { is::<&bool>(&a.playing); is::<&Speed>(&a.speed); is::<&f64>(&a.ratio) }
fn _2470() where Playback: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _2471(a: Speed) { match a { Speed::Auto => {} Speed::Ratio { 0: a } => { is::<f64>(a) } } }
fn _2472() where Speed: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Default {}
fn _2473() { is::<f64>(Speed::LEAST) }
fn _2474() { is::<f64>(Speed::MOST) }
fn _2475(a: Selection) { match a { Selection::Nothing => {} Selection::Node { 0: a } => { is::<NodeId>(a) } Selection::Message { 0: a } => { is::<MessageName>(a) } Selection::Fault { 0: a } => { is::<usize>(a) } Selection::Violation { 0: a } => { is::<usize>(a) } Selection::Stuck { 0: a } => { is::<usize>(a) } } }
fn _2476() where Selection: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
const fn _2477(a: Selection) { is::<Option<usize>>(Selection::fault(a)) }
fn _2478(a: &Scenario, b: &Scenario) { is::<Scenario>(quorate::session::titled(a, b)) }
fn _2479(a: Changed) { _ = Changed { moment: any::<bool>(), run: any::<bool>(), progress: any::<bool>() } }
fn _2480() where Changed: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
const fn _2481(a: Changed) { is::<bool>(Changed::any(a)) }
fn _2482(a: &Session, b: quorate::session::Step, c: Lang) { is::<(usize, Beat)>(Session::new_step(a, b, c)) }
fn _2483(a: &Session, b: &[Beat]) { is::<Vec<Option<quorate::scenario::Told>>>(Session::moments_of(a, b)) }
fn _2484(a: &Session, b: usize) { is::<Option<(usize, Vec<Beat>)>>(Session::told_now(a, b)) }
fn _2485(a: &Session) { is::<_>(Session::review(a)) }
fn _2486(a: &Session) { is::<Option<(&Goal, Option<&Trial>)>>(Session::recording(a)) }
fn _2487(a: &Session) { is::<Option<usize>>(Session::recorded(a)) }
fn _2488(a: &mut Session) { Session::settle(a) }
fn _2489(a: &Session) { is::<bool>(Session::is_awaited(a)) }
fn _2490(a: &Session) { is::<bool>(Session::is_asked(a)) }
fn _2491(a: Scenario, b: Option<Time>) { is::<Session>(Session::new(a, b)) }
fn _2492(a: &Session) { is::<&std::rc::Rc<Scenario>>(Session::scenario(a)) }
fn _2493(a: &Session) { is::<&std::rc::Rc<Scenario>>(Session::opened(a)) }
fn _2494(a: &Session) { is::<bool>(Session::is_edited(a)) }
const fn _2495(a: &Session) { is::<bool>(Session::is_written(a)) }
const fn _2496(a: &Session, b: Side) { is::<Option<&Lab>>(Session::lab(a, b)) }
const fn _2497(a: &Session) { is::<Side>(Session::focus(a)) }
const fn _2498(a: &Session) { is::<&Lab>(Session::first(a)) }
fn _2499(a: &Session) { is::<&Lab>(Session::focused(a)) }
fn _2500(a: &Session) { is::<&dyn Cluster>(Session::run(a)) }
fn _2501(a: &Session) { is::<&Frame>(Session::frame(a)) }
const fn _2502(a: &Session) { is::<Time>(Session::wanted(a)) }
const fn _2503(a: &Session) { is::<Selection>(Session::selection(a)) }
fn _2504(a: &Session, b: Lang) { is::<Option<Telling>>(Session::telling(a, b)) }
const fn _2505(a: &Session) { is::<usize>(Session::stop(a)) }
fn _2506(a: &Session, b: Lang) { is::<u32>(Session::telling_seconds(a, b)) }
fn _2507(a: &Session) { is::<Option<(&Goal, &Trial)>>(Session::trial(a)) }
fn _2508(a: &Session, b: Side, c: Lang) { is::<Option<String>>(Session::reply(a, b, c)) }
fn _2509(a: &Session) { is::<bool>(Session::holds_back(a)) }
fn _2510(a: &Session) { is::<Option<&quorate::tell::Why>>(Session::why(a)) }
fn _2511(a: &Session) { is::<&std::rc::Rc<Scenario>>(Session::origin(a)) }
fn _2512(a: &Session) { is::<Option<usize>>(Session::goal(a)) }
fn _2513(a: &mut Session, b: Vec<&'static str>) { Session::allow(a, b) }
fn _2514(a: &Session) { is::<bool>(Session::may_change(a)) }
fn _2515(a: &Session) { is::<bool>(Session::plays_recording(a)) }
fn _2516(a: &mut Session) { is::<Option<&'static str>>(Session::take_fixed(a)) }
const fn _2518(a: &mut Session) { is::<usize>(Session::take_left_out(a)) }
const fn _2519(a: &Session) { is::<&Playback>(Session::playback(a)) }
fn _2520(a: &Session) { is::<(bool, bool)>(Session::can_undo_redo(a)) }
fn _2521(a: &Session) { is::<Option<f64>>(Session::computing(a)) }
fn _2522(a: &Session) { is::<bool>(Session::is_cut_short(a)) }
fn _2523(a: &mut Session, b: quorate::session::Action) { Session::apply(a, b) }
fn _2524(a: &mut Session, b: quorate::session::Action) { is::<Option<quorate::session::Action>>(Session::steer(a, b)) }
fn _2525(a: &mut Session, b: f64, c: impl FnMut() -> bool) { is::<Changed>(Session::tick(a, b, c)) }
fn _2526(a: &Session) { is::<bool>(Session::is_busy(a)) }
fn _2527(a: quorate::sweep::Figure) { match a { quorate::sweep::Figure::Answered => {} quorate::sweep::Figure::Refused => {} quorate::sweep::Figure::Stale => {} quorate::sweep::Figure::Lost => {} quorate::sweep::Figure::Latency => {} quorate::sweep::Figure::Messages => {} quorate::sweep::Figure::Bytes => {} quorate::sweep::Figure::Unavailable => {} } }
fn _2528() where quorate::sweep::Figure: Send + Sync + clap::ValueEnum + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2529() { is::<&[quorate::sweep::Figure]>(&quorate::sweep::Figure::ALL) }
fn _2530(a: quorate::sweep::Figure, b: &quorate::compare::Figures) { is::<Option<f64>>(quorate::sweep::Figure::of(a, b)) }
fn _2531(a: Group) { is::<&serde_json::Map<String, serde_json::Value>>(&a.vary); is::<&u64>(&a.runs); is::<&[u64; 5]>(&a.outcomes); is::<&Option<u64>>(&a.broken); is::<&u64>(&a.asked); is::<&u64>(&a.answered); is::<&Vec<f64>>(&a.ms); is::<&Vec<f64>>(&a.reads); is::<&Vec<f64>>(&a.writes); is::<&u64>(&a.fresh); is::<&u64>(&a.sent); is::<&u64>(&a.written) }
fn _2532() where Group: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2533(a: &Group, b: u64) { is::<Option<f64>>(Group::percentile(a, b)) }
fn _2534(a: &Group, b: quorate::scenario::Measure) { is::<Option<f64>>(Group::measured(a, b)) }
fn _2535(a: &Group, b: quorate::scenario::Measure) { is::<Option<[f64; 2]>>(Group::interval(a, b)) }
fn _2536(a: &Group, b: quorate::sweep::Figure) { is::<Option<f64>>(Group::figure(a, b)) }
fn _2537(a: &Group) { is::<Option<f64>>(Group::mean(a)) }
fn _2538(a: impl IntoIterator<Item = Sample>) { is::<Vec<Group>>(quorate::sweep::grouped(a)) }
fn _2539() { is::<u64>(quorate::sweep::POINTS_MAX) }
fn _2540() where Axis: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2541(a: &str) { is::<Result<Axis, Words>>(Axis::parse(a)) }
fn _2542() where Drawn: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2543(a: &str) { is::<Result<Drawn, Words>>(Drawn::parse(a)) }
fn _2544(a: quorate::sweep::Clock) { _ = quorate::sweep::Clock { from: any::<Option<Claim>>(), to: any::<Claim>() } }
fn _2545() where quorate::sweep::Clock: Send + Sync + Clone + Copy + std::fmt::Debug {}
fn _2546(a: quorate::sweep::Outcome) { match a { quorate::sweep::Outcome::Lost => {} quorate::sweep::Outcome::Unsafe => {} quorate::sweep::Outcome::Stuck => {} quorate::sweep::Outcome::Undecided => {} quorate::sweep::Outcome::Fine => {} } }
fn _2547() where quorate::sweep::Outcome: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord + serde::Serialize {}
fn _2548() { is::<&[quorate::sweep::Outcome]>(&quorate::sweep::Outcome::ALL) }
fn _2549(a: &dyn Cluster) { is::<quorate::sweep::Outcome>(quorate::sweep::Outcome::of(a)) }
fn _2550(a: Sample) { _ = Sample { point: any::<u64>(), vary: any::<serde_json::Map<String, serde_json::Value>>(), seed: any::<u64>(), outcome: any::<quorate::sweep::Outcome>(), broken: any::<Option<bool>>(), ms: any::<Option<f64>>(), sent: any::<Option<u32>>(), written: any::<Option<u32>>(), read_us: any::<Option<u64>>(), figures: any::<quorate::compare::Figures>() } }
fn _2551() where Sample: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2552() where Sweep: Send + Sync {}
fn _2553(a: &Scenario, b: &Series) { is::<Result<Sweep, quorate::scenario::Refusal>>(Sweep::of(a, b)) }
fn _2554(a: &Scenario, b: Vec<Axis>, c: u64, d: Option<quorate::sweep::Clock>) { is::<Result<Sweep, quorate::scenario::Refusal>>(Sweep::new(a, b, c, d)) }
fn _2555(a: Sweep, b: Vec<Drawn>) { is::<Result<Sweep, quorate::scenario::Refusal>>(Sweep::drawing(a, b)) }
fn _2556(a: Sweep, b: Vec<Claim>) { is::<Result<Sweep, quorate::scenario::Refusal>>(Sweep::claiming(a, b)) }
fn _2557(a: &Sweep) { is::<u64>(Sweep::points(a)) }
fn _2558(a: &Sweep, b: u64) { is::<Result<(serde_json::Map<String, serde_json::Value>, Scenario), quorate::scenario::Refusal>>(Sweep::scenario(a, b)) }
fn _2559(a: &Sweep, b: u64) { is::<Result<Sample, quorate::scenario::Refusal>>(Sweep::run(a, b)) }
fn _2562(a: Bar) { _ = Bar { process: any::<String>(), row: any::<u16>(), label: any::<Words>(), from: any::<u32>(), until: any::<Option<u32>>(), point: any::<Option<u32>>(), stuck: any::<bool>() } }
fn _2563() where Bar: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2565() where CheckOrder: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2567() where CheckReport: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize {}
fn _2569(a: &str) { is::<bool>(quorate::task::is_history(a)) }
fn _2570(a: CompareOrder) { _ = CompareOrder { document: any::<String>(), protocols: any::<Vec<String>>() } }
fn _2571() where CompareOrder: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2572(a: CompareReport) { _ = CompareReport { part: any::<u16>(), rows: any::<Vec<(String, Option<quorate::compare::Figures>)>>() } }
fn _2573() where CompareReport: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2574() { is::<&[(Text, u8)]>(&quorate::task::BOUNDS) }
fn _2575(a: ExploreOrder) { _ = ExploreOrder { what: any::<quorate::task::What>(), symmetry: any::<bool>(), go_on: any::<bool>(), memory_mb: any::<u32>() } }
fn _2576() where ExploreOrder: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _2578() where ExploreReport: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2580(a: Judged) { _ = Judged { name: any::<Words>(), statement: any::<Words>(), sometimes: any::<bool>(), seen: any::<bool>() } }
fn _2581() where Judged: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2582(a: quorate::task::Line) { _ = quorate::task::Line { action: any::<Words>(), state: any::<Words>() } }
fn _2583() where quorate::task::Line: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _2584(a: quorate::task::Reached) { match a { quorate::task::Reached::Going => {} quorate::task::Reached::Complete => {} quorate::task::Reached::Bounded => {} quorate::task::Reached::Violated => {} quorate::task::Reached::OutOfMemory => {} } }
fn _2585() where quorate::task::Reached: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _2586(a: quorate::task::What) { match a { quorate::task::What::Model { model: a, constants: b, quorums: c } => { is::<String>(a); is::<String>(b); is::<Vec<String>>(c) } quorate::task::What::Scenario { document: a, bounds: b } => { is::<String>(a); is::<[u8; 7]>(b) } } }
fn _2587() where quorate::task::What: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _2588() { is::<[u8; 7]>(quorate::task::usual_bounds()) }
fn _2589(a: FindOrder) { _ = FindOrder { document: any::<String>(), seed: any::<u64>(), schedules: any::<u64>() } }
fn _2590() where FindOrder: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2592() where FindReport: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2593(a: quorate::task::Found) { _ = quorate::task::Found { document: any::<String>(), property: any::<String>(), name: any::<Words>(), sentence: any::<Words>(), quorums: any::<Option<[String; 2]>>(), at_us: any::<u64>(), schedule: any::<u64>(), first: any::<Size>(), size: any::<Size>() } }
fn _2594() where quorate::task::Found: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2595(a: Size) { _ = Size { events: any::<u32>(), nodes: any::<u16>(), faults: any::<u16>(), commands: any::<u32>(), length_us: any::<u64>() } }
fn _2596() where Size: Send + Sync + Clone + Copy + std::fmt::Debug + Default + PartialEq + Eq + serde::Serialize {}
fn _2597(a: quorate::task::Stage) { match a { quorate::task::Stage::Searching => {} quorate::task::Stage::Shrinking => {} quorate::task::Stage::Over => {} } }
fn _2598() where quorate::task::Stage: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _2599(a: Best) { _ = Best { 0: any::<Vec<Turns>>() } }
fn _2600() where Best: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2601(a: &Best, b: NodeId) { is::<f64>(Best::load_of(a, b)) }
fn _2602(a: &Best) { is::<f64>(Best::load(a)) }
fn _2603(a: &Best) { is::<f64>(Best::asked(a)) }
fn _2604(a: StrategyOrder) { _ = StrategyOrder { document: any::<String>(), first: any::<f64>(), failures: any::<u32>() } }
fn _2605() where StrategyOrder: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2606(a: Turns) { _ = Turns { phase: any::<Phase>(), nodes: any::<Vec<NodeId>>(), share: any::<f64>() } }
fn _2607() where Turns: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2608(a: &Spec) { is::<[Phase; 2]>(quorate::task::asked_phases(a)) }
fn _2609(a: Repeated) { _ = Repeated { measure: any::<String>(), ours: any::<Option<f64>>(), interval: any::<Option<(f64, Option<f64>)>>(), theirs: any::<f64>() } }
fn _2610() where Repeated: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2611(a: SweepOrder) { _ = SweepOrder { document: any::<String>() } }
fn _2612() where SweepOrder: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2613(a: SweepReport) { _ = SweepReport { done: any::<u64>(), of: any::<u64>(), rows: any::<Vec<SweepRow>>() } }
fn _2614() where SweepReport: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2615(a: SweepRow) { _ = SweepRow { vary: any::<Vec<(String, String)>>(), runs: any::<u64>(), outcomes: any::<Vec<(quorate::sweep::Outcome, u64, u64)>>(), figures: any::<Vec<Option<(f64, u64)>>>(), times: any::<Vec<(f64, u64)>>(), timed: any::<u64>(), published: any::<Vec<Repeated>>() } }
fn _2616() where SweepRow: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2617(a: &SweepRow) { is::<(quorate::sweep::Outcome, u64)>(SweepRow::worst(a)) }
fn _2618(a: &SweepOrder, b: &SweepRow, c: u64) { is::<Option<Scenario>>(quorate::task::opened(a, b, c)) }
fn _2619(a: quorate::task::Cost) { _ = quorate::task::Cost { load: any::<Option<f64>>(), wait: any::<f64>(), failures: any::<u32>() } }
fn _2620() where quorate::task::Cost: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2621(a: SystemsOrder) { _ = SystemsOrder { document: any::<String>() } }
fn _2622() where SystemsOrder: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2623(a: SystemsReport) { _ = SystemsReport { costs: any::<Vec<quorate::task::Cost>>() } }
fn _2624() where SystemsReport: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize {}
fn _2625(a: &Scenario) { is::<Vec<quorate_lab::quorum::System>>(quorate::task::systems(a)) }
fn _2626(a: quorate::task::Fate) { _ = quorate::task::Fate { outcome: any::<quorate::sweep::Outcome>(), wait_us: any::<u64>(), usual_us: any::<u64>() } }
fn _2627() where quorate::task::Fate: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _2628(a: quorate::task::Tone) { match a { quorate::task::Tone::Fine => {} quorate::task::Tone::Slower => {} quorate::task::Tone::Undecided => {} quorate::task::Tone::Stuck => {} quorate::task::Tone::Lost => {} quorate::task::Tone::Unsafe => {} } }
fn _2629() where quorate::task::Tone: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + From<quorate::sweep::Outcome> {}
fn _2630() { is::<&[quorate::task::Tone]>(&quorate::task::Tone::ALL) }
fn _2631(a: Varied) { match a { Varied::Fault { 0: a } => { is::<usize>(a) } Varied::Weight { 0: a } => { is::<NodeId>(a) } Varied::Threshold { 0: a } => { is::<usize>(a) } } }
fn _2632() where Varied: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + serde::Serialize {}
fn _2633(a: Varied, b: &Scenario, c: u64) { is::<Option<Scenario>>(Varied::with(a, b, c)) }
fn _2634(a: WhatIfOrder) { _ = WhatIfOrder { document: any::<String>(), varied: any::<Varied>(), values: any::<Vec<u64>>() } }
fn _2635() where WhatIfOrder: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2636(a: &Scenario, b: Varied, c: Vec<u64>) { is::<Option<WhatIfOrder>>(WhatIfOrder::new(a, b, c)) }
fn _2637(a: WhatIfReport) { _ = WhatIfReport { fates: any::<Vec<Option<quorate::task::Fate>>>() } }
fn _2638() where WhatIfReport: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + serde::Serialize {}
fn _2639(a: &[(u64, quorate::task::Fate)]) { is::<Vec<(u64, u64, quorate::task::Tone)>>(quorate::task::stretches(a)) }
fn _2640(a: &[(u64, quorate::task::Fate)]) { is::<Vec<(u64, quorate::task::Tone)>>(quorate::task::tones(a)) }
fn _2641(a: &[(u64, quorate::task::Fate)]) { is::<Option<(u64, quorate::task::Fate)>>(quorate::task::worst(a)) }
fn _2642(a: Order) { match a { Order::Find { 0: a } => { is::<FindOrder>(a) } Order::Explore { 0: a } => { is::<ExploreOrder>(a) } Order::Check { 0: a } => { is::<CheckOrder>(a) } Order::Compare { 0: a } => { is::<CompareOrder>(a) } Order::Sweep { 0: a } => { is::<SweepOrder>(a) } Order::WhatIf { 0: a } => { is::<WhatIfOrder>(a) } Order::Systems { 0: a } => { is::<SystemsOrder>(a) } Order::Strategy { 0: a } => { is::<StrategyOrder>(a) } } }
fn _2643() where Order: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2644(a: quorate::task::Report) { match a { quorate::task::Report::Find { 0: a } => { is::<FindReport>(a) } quorate::task::Report::Explore { 0: a } => { is::<ExploreReport>(a) } quorate::task::Report::Check { 0: a } => { is::<CheckReport>(a) } quorate::task::Report::Compare { 0: a } => { is::<CompareReport>(a) } quorate::task::Report::Sweep { 0: a } => { is::<SweepReport>(a) } quorate::task::Report::WhatIf { 0: a } => { is::<WhatIfReport>(a) } quorate::task::Report::Systems { 0: a } => { is::<SystemsReport>(a) } quorate::task::Report::Strategy { 0: a } => { is::<Best>(a) } quorate::task::Report::Refused { 0: a } => { is::<Words>(a) } } }
fn _2645() where quorate::task::Report: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2646(a: quorate::task::Said) { _ = quorate::task::Said { report: any::<quorate::task::Report>(), goes_on: any::<bool>(), ms: any::<u32>() } }
fn _2647() where quorate::task::Said: Send + Sync + Clone + std::fmt::Debug + PartialEq + serde::Serialize {}
fn _2648(a: &Order) { is::<quorate::task::Task>(quorate::task::Task::new(a)) }
fn _2649(a: &mut quorate::task::Task) { is::<bool>(quorate::task::Task::advance(a)) }
fn _2650(a: &quorate::task::Task) { is::<quorate::task::Report>(quorate::task::Task::report(a)) }
fn _2651(a: quorate::tell::Reader) { _ = quorate::tell::Reader { lang: any::<Lang>(), pace: any::<f64>(), answers: any::<bool>() } }
fn _2652() where quorate::tell::Reader: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Default {}
fn _2653(a: &dyn Cluster, b: &Stop) { is::<Time>(quorate::tell::approach(a, b)) }
fn _2654(a: Time, b: Time) { is::<f64>(quorate::tell::hurry(a, b)) }
fn _2655(a: &str) { is::<f64>(quorate::tell::reading_ms(a)) }
fn _2656(a: Topic) { match a { Topic::Node { 0: a } => { is::<NodeId>(a) } Topic::Message { 0: a } => { is::<MessageName>(a) } Topic::Slot { 0: a, 1: b } => { is::<NodeId>(a); is::<u32>(b) } } }
fn _2657() where Topic: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2658() where quorate::tell::Why: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2659(a: &mut dyn Cluster, b: Topic) { is::<Option<quorate::tell::Why>>(quorate::tell::Why::of(a, b)) }
fn _2660(a: &mut dyn Cluster, b: Topic, c: u32) { is::<Option<quorate::tell::Why>>(quorate::tell::Why::within(a, b, c)) }
const fn _2661(a: &quorate::tell::Why) { is::<Topic>(quorate::tell::Why::topic(a)) }
fn _2662(a: &quorate::tell::Why, b: &Frame) { is::<bool>(quorate::tell::Why::holds(a, b)) }
fn _2663(a: &quorate::tell::Why, b: &Spec, c: Lang) { is::<String>(quorate::tell::Why::text(a, b, c)) }
fn _2664(a: &dyn Cluster) { is::<Moment>(quorate::tell::here(a)) }
fn _2665(a: &dyn Cluster) { is::<u32>(quorate::tell::replayed_max(a)) }
fn _2666(a: &mut dyn Cluster, b: u32) { is::<Option<TallyRing>>(quorate::tell::won(a, b)) }
fn _2667(a: Stop) { _ = Stop { at: any::<Time>(), event: any::<u32>(), said: any::<quorate::tell::Said>() } }
fn _2668() where Stop: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2669(a: &Stop, b: &dyn Cluster) { is::<Moment>(Stop::moment(a, b)) }
fn _2670(a: &Stop, b: &Scenario) { is::<NodeSet>(Stop::show(a, b)) }
fn _2671(a: &Stop, b: &Scenario, c: &dyn Cluster, d: Lang) { is::<Caption>(Stop::caption(a, b, c, d)) }
fn _2672(a: quorate::tell::Said) { match a { quorate::tell::Said::Title => {} quorate::tell::Said::Beat { 0: a } => { is::<usize>(a) } quorate::tell::Said::Record { 0: a } => { is::<usize>(a) } quorate::tell::Said::Broken { 0: a } => { is::<usize>(a) } quorate::tell::Said::Stuck { 0: a } => { is::<usize>(a) } quorate::tell::Said::Changed => {} quorate::tell::Said::Plain { 0: a } => { is::<usize>(a) } quorate::tell::Said::End => {} } }
fn _2673() where quorate::tell::Said: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
const fn _2674(a: quorate::tell::Said) { is::<Option<usize>>(quorate::tell::Said::beat(a)) }
fn _2675() where Tale: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2676(a: &Scenario, b: &[Beat], c: bool, d: &dyn Cluster) { is::<Tale>(Tale::of(a, b, c, d)) }
fn _2677(a: &Scenario, b: &dyn Cluster) { is::<Tale>(Tale::plain(a, b)) }
fn _2678(a: &Tale) { is::<&[Stop]>(Tale::stops(a)) }
const fn _2679(a: &Tale) { is::<Time>(Tale::until(a)) }
fn _2680(a: &Tale, b: u32) { is::<Option<usize>>(Tale::at(a, b)) }
fn _2681(a: &str) { is::<&str>(quorate::tell::first_sentence(a)) }
fn _2682() { is::<Text>(quorate::view::names::CRASHED) }
fn _2683() { is::<Text>(quorate::view::names::PAUSED) }
fn _2684(a: &Spec, b: u32, c: Lang) { is::<String>(quorate::view::names::epoch(a, b, c)) }
fn _2685(a: &Spec, b: &NodeFrame, c: Lang) { is::<&'static str>(quorate::view::names::role(a, b, c)) }
fn _2686(a: &Spec, b: &NodeFrame, c: Lang) { is::<String>(quorate::view::names::node(a, b, c)) }
fn _2687(a: &Spec, b: &Fact) { is::<&'static str>(quorate::view::names::message_word(a, b)) }
fn _2688(a: &Spec, b: Which, c: Lang) { is::<String>(quorate::view::names::touched(a, b, c)) }
fn _2689(a: &Spec, b: &Flight, c: Lang) { is::<String>(quorate::view::names::message(a, b, c)) }
fn _2690(a: impl IntoIterator<Item = NodeId>, b: Lang) { is::<String>(quorate::view::names::nodes(a, b)) }
fn _2691(a: &TallyRing, b: bool, c: Lang) { is::<String>(quorate::view::names::quorum(a, b, c)) }
fn _2692(a: &Rule) { is::<String>(quorate::view::names::weights(a)) }
fn _2693(a: &str) { is::<String>(quorate::view::names::within(a)) }
fn _2694(a: NodeSet, b: NodeSet, c: Lang) { is::<(String, String)>(quorate::view::names::ends(a, b, c)) }
fn _2695(a: &FaultKind, b: usize, c: Lang) { is::<String>(quorate::view::names::fault(a, b, c)) }
fn _2696(a: &Fault, b: usize, c: bool, d: Lang) { is::<String>(quorate::view::names::window(a, b, c, d)) }
fn _2697() { is::<usize>(quorate::view::ARROWS_MAX) }
fn _2698(a: Arrow) { _ = Arrow { from: any::<NodeId>(), to: any::<NodeId>(), sent: any::<Time>(), ended: any::<Time>(), lost: any::<bool>(), code: any::<u8>(), ink: any::<Ink>() } }
fn _2699() where Arrow: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2700() { is::<f64>(quorate::view::PART) }
fn _2701(a: Traffic) { _ = Traffic { node: any::<NodeId>(), x: any::<f64>(), share: any::<f64>() } }
fn _2702() where Traffic: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _2703(a: &[Record], b: &Spec, c: &Lanes, d: &mut Vec<Arrow>) { quorate::view::arrows(a, b, c, d) }
fn _2704(a: &[Record], b: &Lanes) { is::<Vec<Traffic>>(quorate::view::traffic(a, b)) }
fn _2705(a: Asker) { _ = Asker { client: any::<ClientId>(), asks: any::<String>(), told: any::<Option<String>>(), is_done: any::<bool>() } }
fn _2706() where Asker: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2707(a: Outcome, b: Lang) { is::<String>(quorate::view::answer(a, b)) }
fn _2708(a: &[Operation], b: Time, c: Lang) { is::<Vec<Asker>>(quorate::view::askers(a, b, c)) }
fn _2709(a: quorate::view::Place) { _ = quorate::view::Place { x: any::<f64>(), y: any::<f64>(), anchor: any::<&'static str>(), line: any::<f64>() } }
fn _2710() where quorate::view::Place: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _2711(a: Caption) { _ = Caption { text: any::<String>(), small: any::<String>(), alert: any::<Option<String>>(), mood: any::<Mood>() } }
fn _2712() where Caption: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + Default {}
fn _2713(a: Mood) { match a { Mood::Telling => {} Mood::Gathering => {} Mood::Broken => {} } }
fn _2714() where Mood: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + Default {}
fn _2715(a: quorate::view::Told) { match a { quorate::view::Told::Watching => {} quorate::view::Told::Stepping => {} } }
fn _2716() where quorate::view::Told: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2717(a: &Frame, b: &dyn Cluster, c: quorate::view::Told, d: Lang) { is::<Caption>(quorate::view::caption(a, b, c, d)) }
fn _2718(a: &Record, b: &dyn Cluster, c: Lang) { is::<Caption>(quorate::view::of_record(a, b, c)) }
fn _2719(a: &Stuck, b: Lang) { is::<Caption>(quorate::view::of_stuck(a, b)) }
fn _2720(a: &Violation, b: Lang) { is::<Caption>(quorate::view::of_violation(a, b)) }
fn _2721(a: &Record) { is::<bool>(quorate::view::speaks(a)) }
fn _2722(a: Check) { match a { Check::Holds => {} Check::Breaks { 0: a } => { is::<Time>(a) } Check::Broken { 0: a } => { is::<Time>(a) } Check::Undecided { 0: a } => { is::<Time>(a) } Check::Partly { 0: a } => { is::<Time>(a) } Check::Came { 0: a } => { is::<Time>(a) } Check::Comes { 0: a } => { is::<Time>(a) } Check::Waits { 0: a } => { is::<Option<Time>>(a) } Check::WillBeStuck { 0: a } => { is::<Time>(a) } Check::Stuck { 0: a } => { is::<Time>(a) } Check::NotJudged { 0: a } => { is::<Time>(a) } Check::Never => {} } }
fn _2723() where Check: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2724(a: &Standing, b: &dyn Cluster, c: &Frame) { is::<Check>(Check::of(a, b, c)) }
const fn _2725(a: Check) { is::<Face>(Check::face(a)) }
const fn _2726(a: Check, b: PropertyKind) { is::<(Text, Option<Time>)>(Check::text(a, b)) }
fn _2727(a: Face) { match a { Face::Good => {} Face::Open => {} Face::Later => {} Face::Unknown => {} Face::Bad => {} } }
fn _2728() where Face: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
fn _2729(a: quorate::view::Summary) { _ = quorate::view::Summary { face: any::<Face>(), of: any::<Vec<(Standing, Check)>>() } }
fn _2730() where quorate::view::Summary: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2731(a: &dyn Cluster, b: &Frame) { is::<quorate::view::Summary>(quorate::view::Summary::of(a, b)) }
fn _2732(a: &Standing, b: &dyn Cluster) { is::<Option<(Time, Option<&Witness>)>>(quorate::view::turning_point(a, b)) }
fn _2733(a: Ink) { match a { Ink::Hue { 0: a } => { is::<u8>(a) } Ink::Grey => {} Ink::Red => {} } }
fn _2734() where Ink: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2735() { is::<usize>(Ink::COUNT) }
const fn _2736(a: Ink) { is::<usize>(Ink::index(a)) }
const fn _2737(a: Ink) { is::<&'static str>(Ink::class(a)) }
fn _2738(a: &Spec, b: &Fact) { is::<Ink>(quorate::view::ink(a, b)) }
fn _2739() where Gist: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq + Default {}
fn _2740(a: &dyn Cluster) { is::<Option<Gist>>(Gist::of(a)) }
fn _2741(a: &Gist, b: &Gist, c: Lang) { is::<String>(Gist::since(a, b, c)) }
fn _2742(a: &Gist, b: &Gist, c: [&str; 2], d: Lang) { is::<String>(Gist::told(a, b, c, d)) }
fn _2743(a: quorate::view::Held) { _ = quorate::view::Held { cells: any::<Vec<HeldCell>>(), differs: any::<bool>() } }
fn _2744() where quorate::view::Held: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq + Eq {}
fn _2745(a: HeldCell) { _ = HeldCell { value: any::<String>(), version: any::<Option<String>>(), state: any::<CellState>() } }
fn _2746() where HeldCell: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2747(a: HeldGroup) { _ = HeldGroup { title: any::<Text>(), rows: any::<Vec<HeldRow>>() } }
fn _2748() where HeldGroup: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2749(a: &HeldGroup, b: usize) { is::<bool>(HeldGroup::stands(a, b)) }
fn _2750(a: HeldRow) { _ = HeldRow { name: any::<String>(), nodes: any::<Vec<quorate::view::Held>>() } }
fn _2751() where HeldRow: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2752(a: &dyn Cluster, b: Lang) { is::<Vec<HeldGroup>>(quorate::view::held(a, b)) }
fn _2753(a: quorate::view::Doing) { match a { quorate::view::Doing::Role { role: a, epoch: b, leads: c } => { is::<u8>(a); is::<u32>(b); is::<bool>(c) } quorate::view::Doing::Paused => {} quorate::view::Doing::Crashed => {} } }
fn _2754() where quorate::view::Doing: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2755(a: quorate::view::Doing, b: &Spec) { is::<u8>(quorate::view::Doing::rank(a, b)) }
fn _2756() where quorate::view::History: Send + Sync + Clone + std::fmt::Debug + Default {}
fn _2757(a: &mut quorate::view::History, b: &dyn Cluster) { quorate::view::History::follow(a, b) }
fn _2758() { is::<usize>(quorate::view::History::SLICE) }
fn _2759(a: &mut quorate::view::History, b: &dyn Cluster, c: usize) { is::<bool>(quorate::view::History::follow_some(a, b, c)) }
fn _2760(a: &quorate::view::History) { is::<usize>(quorate::view::History::nodes(a)) }
const fn _2761(a: &quorate::view::History) { is::<Time>(quorate::view::History::until(a)) }
fn _2762(a: &quorate::view::History, b: NodeId, c: Time, d: Time) { is::<&[Stretch]>(quorate::view::History::lane(a, b, c, d)) }
fn _2763(a: &quorate::view::History, b: Time, c: Time) { is::<&[Mark]>(quorate::view::History::decided(a, b, c)) }
fn _2764(a: Mark) { _ = Mark { at: any::<Time>(), node: any::<NodeId>(), which: any::<u32>() } }
fn _2765() where Mark: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2766(a: Stretch) { _ = Stretch { from: any::<Time>(), until: any::<Time>(), doing: any::<quorate::view::Doing>() } }
fn _2767() where Stretch: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2768() { is::<u8>(quorate::view::HUES) }
const fn _2769(a: ArgKind, b: u32) { is::<u8>(quorate::view::hue(a, b)) }
fn _2770(a: Known) { _ = Known { order: any::<Vec<u32>>(), points: any::<Vec<Option<u64>>>(), unordered: any::<Vec<u32>>(), stuck: any::<Option<(u32, Time)>>() } }
fn _2771() where Known: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2772() where Ordering: Send + Sync {}
fn _2773(a: Model, b: &History, c: Time) { is::<Ordering>(Ordering::new(a, b, c)) }
fn _2774(a: &mut Ordering, b: &History, c: usize) { is::<Option<Known>>(Ordering::advance(a, b, c)) }
fn _2775() { is::<f64>(quorate::view::FLIGHT_S) }
fn _2776() where Labels: Send + Sync + std::fmt::Debug + Default {}
fn _2777(a: &mut Labels, b: &[NodeMark], c: f64) { Labels::spare(a, b, c) }
fn _2778(a: &mut Labels, b: &[Flight]) { Labels::keep(a, b) }
fn _2779(a: &mut Labels, b: &quorate::view::Ring, c: &Flight, d: (f64, f64), e: Time, f: bool) { is::<Option<quorate::view::Part>>(Labels::part(a, b, c, d, e, f)) }
fn _2780(a: &mut Labels, b: &Flight) { Labels::silence(a, b) }
fn _2781(a: quorate::view::Part) { is::<&(f64, f64)>(&a.aside) }
fn _2782() where quorate::view::Part: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _2783() { is::<quorate::view::Part>(quorate::view::Part::WHOLE) }
fn _2784(a: &Curve) { is::<quorate::view::Part>(quorate::view::Part::between_rings(a)) }
fn _2785(a: quorate::view::Part, b: f64) { is::<f64>(quorate::view::Part::at(a, b)) }
fn _2786(a: &Flight, b: Time, c: bool) { is::<f64>(quorate::view::share(a, b, c)) }
fn _2787(a: Lanes) { _ = Lanes { width: any::<f64>(), left: any::<f64>(), right: any::<f64>(), first: any::<f64>(), pitch: any::<f64>(), bar: any::<f64>(), from: any::<f64>(), until: any::<f64>(), nodes: any::<usize>(), scale: any::<f64>() } }
fn _2788() where Lanes: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _2789(a: f64, b: f64, c: usize, d: (f64, f64), e: f64) { is::<Lanes>(Lanes::new(a, b, c, d, e)) }
fn _2790(a: &Lanes) { is::<f64>(Lanes::height(a)) }
fn _2791(a: &Lanes) { is::<f64>(Lanes::span(a)) }
fn _2792(a: &Lanes) { is::<f64>(Lanes::pixels(a)) }
fn _2793(a: &Lanes, b: Time) { is::<f64>(Lanes::x(a, b)) }
fn _2794(a: &Lanes, b: f64) { is::<Time>(Lanes::time(a, b)) }
fn _2795(a: &Lanes) { is::<Time>(Lanes::begin(a)) }
fn _2796(a: &Lanes) { is::<Time>(Lanes::end(a)) }
fn _2797(a: &Lanes, b: NodeId) { is::<f64>(Lanes::y(a, b)) }
fn _2798(a: &Lanes, b: f64) { is::<Option<NodeId>>(Lanes::node(a, b)) }
fn _2799(a: &Lanes) { is::<Vec<Tick>>(Lanes::ticks(a)) }
fn _2800(a: &Lanes, b: f64, c: f64) { is::<(f64, f64)>(Lanes::begun(a, b, c)) }
fn _2801(a: &Lanes, b: f64) { is::<f64>(Lanes::held(a, b)) }
fn _2802(a: &Lanes, b: f64) { is::<bool>(Lanes::shows(a, b)) }
fn _2803(a: &Lanes, b: (f64, f64), c: (f64, f64), d: f64) { is::<(f64, f64)>(Lanes::pinched(a, b, c, d)) }
fn _2804(a: &Lanes, b: f64, c: f64, d: f64) { is::<(f64, f64)>(Lanes::zoomed(a, b, c, d)) }
fn _2805(a: Tick) { _ = Tick { x: any::<f64>(), label: any::<String>() } }
fn _2806() where Tick: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2807(a: LevelLine) { _ = LevelLine { node: any::<NodeId>(), points: any::<Vec<(Time, i64)>>() } }
fn _2808() where LevelLine: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2809(a: Levels) { _ = Levels { lines: any::<Vec<LevelLine>>(), least: any::<i64>(), most: any::<i64>() } }
fn _2810() where Levels: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2811(a: &Trace, b: usize) { is::<Levels>(Levels::of(a, b)) }
fn _2812(a: usize) { is::<Levels>(Levels::new(a)) }
fn _2813(a: &mut Levels, b: &Trace, c: std::ops::Range<usize>) { Levels::read(a, b, c) }
fn _2814(a: &mut Levels) { Levels::finish(a) }
fn _2815(a: &Levels, b: &LevelLine, c: Time, d: f64, e: f64) { is::<String>(Levels::path(a, b, c, d, e)) }
fn _2816(a: Explained<'static>) { _ = Explained { order: any::<&[u32]>(), points: any::<&[Option<u64>]>(), stuck: any::<Option<(u32, Time)>>() } }
fn _2817() where Explained<'static>: Send + Sync + Clone + Copy + std::fmt::Debug + Default {}
fn _2818(a: MemoryCell) { _ = MemoryCell { key: any::<Key>(), value: any::<Option<Value>>(), since: any::<Option<(RequestId, Time)>>(), around: any::<Vec<MemoryOp>>(), left_out: any::<usize>(), broken: any::<bool>() } }
fn _2819() where MemoryCell: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2820(a: MemoryOp) { _ = MemoryOp { place: any::<u32>(), label: any::<String>(), name: any::<String>(), took: any::<Option<Time>>() } }
fn _2821() where MemoryOp: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2822(a: &[Operation], b: Explained<'_>, c: Time, d: Lang) { is::<Vec<MemoryCell>>(quorate::view::memory(a, b, c, d)) }
fn _2823(a: NodeMark) { _ = NodeMark { id: any::<NodeId>(), seat: any::<Seat>(), class: any::<String>(), text: any::<f64>(), weight: any::<Option<u8>>(), role: any::<Option<String>>(), sub: any::<Vec<String>>(), held: any::<Vec<String>>(), roomy: any::<bool>(), place: any::<quorate::view::Place>(), name: any::<String>(), tally: any::<Option<TallyRing>>() } }
fn _2824() where NodeMark: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2825(a: &NodeMark) { is::<[f64; 4]>(NodeMark::crown(a)) }
fn _2826(a: &NodeMark, b: f64) { is::<Option<[f64; 4]>>(NodeMark::words(a, b)) }
fn _2827(a: &Frame) { is::<Vec<(NodeId, NodeId, bool)>>(quorate::view::cuts(a)) }
fn _2828(a: &Frame, b: &dyn Cluster, c: &quorate::view::Ring, d: Lang, e: bool) { is::<Vec<NodeMark>>(quorate::view::node_marks(a, b, c, d, e)) }
fn _2829() { is::<usize>(quorate::view::BARS_MAX) }
fn _2830(a: ClientLane) { _ = ClientLane { client: any::<ClientId>(), first: any::<u16>(), rows: any::<u16>() } }
fn _2831() where ClientLane: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2832(a: OperationBar) { _ = OperationBar { place: any::<u32>(), client: any::<ClientId>(), row: any::<u16>(), from: any::<f64>(), until: any::<f64>(), room: any::<f64>(), open: any::<bool>(), point: any::<Option<f64>>(), unordered: any::<bool>(), state: any::<OperationState>(), label: any::<String>(), name: any::<String>() } }
fn _2833() where OperationBar: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2834(a: OperationLanes) { _ = OperationLanes { from: any::<Time>(), until: any::<Time>(), now: any::<f64>(), lanes: any::<Vec<ClientLane>>(), bars: any::<Vec<OperationBar>>(), left_out: any::<usize>() } }
fn _2835() where OperationLanes: Send + Sync + Clone + std::fmt::Debug + Default + PartialEq {}
fn _2836(a: OperationState) { match a { OperationState::Coming => {} OperationState::Waiting => {} OperationState::Done => {} OperationState::Not => {} } }
fn _2837() where OperationState: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2838(a: quorate::view::Order<'static>) { _ = quorate::view::Order { points: any::<&[Option<u64>]>(), unordered: any::<&[u32]>() } }
fn _2839() where quorate::view::Order<'static>: Send + Sync + Clone + Copy + std::fmt::Debug + Default {}
fn _2840(a: &[Operation], b: (Time, Time), c: Time, d: quorate::view::Order<'_>, e: Lang) { is::<OperationLanes>(quorate::view::operation_lanes(a, b, c, d, e)) }
fn _2841(a: &[Operation], b: Time, c: Time, d: f64) { is::<(Time, Time)>(quorate::view::operations_window(a, b, c, d)) }
fn _2842(a: Reign) { _ = Reign { node: any::<NodeId>(), from: any::<Time>(), until: any::<Time>(), role: any::<u8>(), hue: any::<u8>(), line: any::<u8>() } }
fn _2843() where Reign: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq {}
fn _2844(a: &quorate::view::History, b: &Spec) { is::<Vec<Reign>>(quorate::view::drawn_reigns(a, b)) }
fn _2845(a: &quorate::view::History, b: &Spec) { is::<Vec<Reign>>(quorate::view::reigns(a, b)) }
fn _2846(a: Curve) { _ = Curve { start: any::<(f64, f64)>(), control: any::<(f64, f64)>(), end: any::<(f64, f64)>() } }
fn _2847() where Curve: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _2848(a: &Curve, b: f64) { is::<(f64, f64)>(Curve::at(a, b)) }
fn _2849(a: &Curve, b: f64, c: f64) { is::<Curve>(Curve::part(a, b, c)) }
fn _2850() { is::<f64>(quorate::view::FOCUS) }
fn _2851(a: Inset) { _ = Inset { top: any::<f64>(), side: any::<f64>(), bottom: any::<f64>(), scale: any::<f64>() } }
fn _2852() where Inset: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Default {}
fn _2853() { is::<usize>(quorate::view::LABELLED_MAX) }
fn _2854() { is::<usize>(quorate::view::LINKED_MAX) }
fn _2855() { is::<f64>(quorate::view::NARROW) }
fn _2856(a: quorate::view::Ring) { _ = quorate::view::Ring { width: any::<f64>(), height: any::<f64>(), middle: any::<(f64, f64)>(), scale: any::<f64>(), compact: any::<bool>(), seats: any::<Vec<Seat>>() } }
fn _2857() where quorate::view::Ring: Send + Sync + Clone + std::fmt::Debug + PartialEq + Default {}
fn _2858(a: f64, b: f64, c: &[u8], d: Inset) { is::<quorate::view::Ring>(quorate::view::Ring::new(a, b, c, d)) }
fn _2859(a: &quorate::view::Ring, b: bool) { is::<f64>(quorate::view::Ring::letters(a, b)) }
fn _2860(a: &quorate::view::Ring, b: NodeId) { is::<Option<&Seat>>(quorate::view::Ring::seat(a, b)) }
fn _2861(a: &quorate::view::Ring, b: NodeId, c: NodeId) { is::<Option<Curve>>(quorate::view::Ring::curve(a, b, c)) }
fn _2862(a: Seat) { _ = Seat { x: any::<f64>(), y: any::<f64>(), r: any::<f64>() } }
fn _2863() where Seat: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _2864() where Sought: Send + Sync + Clone + std::fmt::Debug + PartialEq + Eq {}
fn _2865(a: &str) { is::<Option<Sought>>(Sought::read(a)) }
fn _2866(a: &Sought, b: &Trace, c: &Record, d: &Spec) { is::<bool>(Sought::fits(a, b, c, d)) }
fn _2867(a: &Sought, b: &Trace, c: &Spec, d: usize, e: bool, f: usize) { is::<Result<usize, Option<usize>>>(Sought::find(a, b, c, d, e, f)) }
fn _2868(a: quorate::view::Answer) { match a { quorate::view::Answer::Yes => {} quorate::view::Answer::ComingYes => {} quorate::view::Answer::Open => {} quorate::view::Answer::Spare => {} quorate::view::Answer::ComingNo => {} quorate::view::Answer::No => {} } }
fn _2869() where quorate::view::Answer: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq + Eq + PartialOrd + Ord {}
const fn _2870(a: quorate::view::Answer) { is::<&'static str>(quorate::view::Answer::class(a)) }
fn _2871(a: quorate::view::Share) { _ = quorate::view::Share { node: any::<NodeId>(), answer: any::<quorate::view::Answer>(), from: any::<f64>(), until: any::<f64>() } }
fn _2872() where quorate::view::Share: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _2873(a: TallyRing) { _ = TallyRing { gatherer: any::<NodeId>(), phase: any::<Phase>(), epoch: any::<u32>(), hue: any::<u8>(), shares: any::<Vec<quorate::view::Share>>(), yes: any::<NodeSet>(), coming: any::<Vec<NodeId>>(), open: any::<NodeSet>(), no: any::<NodeSet>(), weight: any::<u32>(), threshold: any::<u32>(), total: any::<u32>(), possible: any::<u32>(), next: any::<Option<Box<TallyRing>>>() } }
fn _2874() where TallyRing: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2875(a: &TallyRing) { is::<String>(TallyRing::sum(a)) }
fn _2876(a: &TallyRing, b: &quorate::view::Share) { is::<u32>(TallyRing::weight_of(a, b)) }
fn _2877(a: &Frame, b: &NodeFrame, c: &Rule, d: &Spec) { is::<Option<TallyRing>>(TallyRing::of(a, b, c, d)) }
fn _2878(a: &Frame, b: &Rule, c: &Spec) { is::<Vec<Option<TallyRing>>>(TallyRing::each(a, b, c)) }
fn _2879(a: &TallyRing) { is::<f64>(TallyRing::notch(a)) }
fn _2880(a: &TallyRing) { is::<bool>(TallyRing::is_won(a)) }
fn _2881(a: &TallyRing, b: &Rule) { is::<&[NodeId]>(TallyRing::tipping(a, b)) }
fn _2882(a: &TallyRing) { is::<Vec<quorate::view::Share>>(TallyRing::arcs(a)) }
fn _2883(a: &str, b: Lang) { is::<Vec<(&str, Option<&'static str>)>>(quorate::view::explained(a, b)) }
fn _2884(a: Pane) { _ = Pane { x: any::<f64>(), y: any::<f64>(), width: any::<f64>(), height: any::<f64>() } }
fn _2885() where Pane: Send + Sync + Clone + Copy + std::fmt::Debug + PartialEq {}
fn _2886(a: WindowMark) { _ = WindowMark { place: any::<usize>(), class: any::<String>(), panes: any::<Vec<Pane>>(), solid: any::<bool>(), label: any::<String>(), name: any::<String>(), endless: any::<bool>() } }
fn _2887() where WindowMark: Send + Sync + Clone + std::fmt::Debug + PartialEq {}
fn _2888(a: &WindowMark) { is::<_>(WindowMark::labels(a)) }
fn _2889(a: impl IntoIterator<Item = (&'static Fault, bool)>, b: &Lanes, c: Time, d: Lang) { is::<Vec<WindowMark>>(quorate::view::windows(a, b, c, d)) }
