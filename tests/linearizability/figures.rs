//! The histories drawn by Herlihy and Wing (*Linearizability*, 1990, Figures 1 and 2), with their verdicts.
//! The times are chosen here and keep the order of the drawings.

use quorate::check::linear::{
    Budget, Call, Datum, LinearizabilityVerdict, Model, Object, ObjectOperation, ObjectResponse, check,
};

const A: u32 = 0;
const B: u32 = 1;
const C: u32 = 2;
const X: Datum = Datum(1);
const Y: Datum = Datum(2);
const Z: Datum = Datum(3);

/// A call with its process, start, end, operation and answer.
fn call(process: u32, called: u64, returned: u64, doing: ObjectOperation, told: ObjectResponse) -> Call {
    Call { process, key: 0, doing, called, returned: Some((returned, told)) }
}

fn is_linearizable(model: Model, calls: &[Call]) -> bool {
    match check(&Object::new(model), calls, Budget::default()).verdict {
        LinearizabilityVerdict::Linearizable { .. } => true,
        LinearizabilityVerdict::Not(_) => false,
        LinearizabilityVerdict::Undecided => panic!("four calls are not too many"),
    }
}

#[test]
fn a_queue_may_take_overlapping_calls_in_either_order() {
    let mut calls = vec![
        call(A, 0, 3, ObjectOperation::Put(X), ObjectResponse::Done),
        call(B, 1, 4, ObjectOperation::Put(Y), ObjectResponse::Done),
        call(B, 5, 6, ObjectOperation::Take, ObjectResponse::Value(X)),
        call(A, 7, 8, ObjectOperation::Take, ObjectResponse::Value(Y)),
        Call { process: A, key: 0, doing: ObjectOperation::Put(Z), called: 9, returned: None },
    ];
    assert!(is_linearizable(Model::Queue, &calls), "Figure 1a");
    // The reverse order is possible as well, but no value can come out twice.
    (calls[2].returned, calls[3].returned) =
        (Some((6, ObjectResponse::Value(Y))), Some((8, ObjectResponse::Value(X))));
    assert!(is_linearizable(Model::Queue, &calls));
    calls[3].returned = Some((8, ObjectResponse::Value(Y)));
    assert!(!is_linearizable(Model::Queue, &calls));
}

#[test]
fn a_queue_may_not_pass_over_what_was_put_in_before() {
    let mut calls = vec![
        call(A, 0, 1, ObjectOperation::Put(X), ObjectResponse::Done),
        call(B, 2, 5, ObjectOperation::Put(Y), ObjectResponse::Done),
        call(A, 3, 6, ObjectOperation::Take, ObjectResponse::Value(Y)),
    ];
    assert!(!is_linearizable(Model::Queue, &calls), "Figure 1b");
    calls[2].returned = Some((6, ObjectResponse::Value(X)));
    assert!(is_linearizable(Model::Queue, &calls));
}

#[test]
fn a_register_may_be_written_late_within_a_long_call() {
    let (zero, one) = (Datum(0), Datum(1));
    let mut calls = vec![
        call(A, 0, 1, ObjectOperation::Write(zero), ObjectResponse::Done),
        call(B, 2, 8, ObjectOperation::Write(one), ObjectResponse::Done),
        call(A, 3, 5, ObjectOperation::Read, ObjectResponse::Value(one)),
        call(C, 6, 7, ObjectOperation::Write(zero), ObjectResponse::Done),
        call(B, 9, 10, ObjectOperation::Read, ObjectResponse::Value(zero)),
    ];
    assert!(is_linearizable(Model::Register, &calls), "Figure 2a");
    // After 1 was read and 0 was written, 1 cannot be read again.
    calls[4].returned = Some((10, ObjectResponse::Value(one)));
    assert!(!is_linearizable(Model::Register, &calls), "Figure 2b");
}
